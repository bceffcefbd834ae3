import './compare.css';
import { useMemo, useRef } from 'preact/hooks';
import type { Answer } from '../../../../../analysis/answer/answer.ts';
import { AnswerView, FurtherTables } from '../../answer/answer.tsx';
import { useClient } from '../../calls/client.ts';
import { useCall } from '../../calls/use-request.ts';
import { CsvButton } from '../../charts/download-button.tsx';
import { Name } from '../../name.tsx';
import { type PageView, placeLink } from '../../place.ts';
import { formatSubject } from '../../simulation-titles.ts';
import { runsCsv } from '../simulations/runs-csv.ts';
import { MAX_RANKED, parseSelections } from '../simulations/selection.ts';
import { ExecutionList } from './execution-list.tsx';
import { QuestionChoices } from './question.tsx';
import { Report, ReportFigures, type ReportProps, ServerFigure } from './report.tsx';
import { changeWith, hasQuestion, parseRequest } from './request.ts';
import { Requirements } from './requirements.tsx';
import { RunByRun } from './run-by-run.tsx';
import { Suggestions } from './suggestions.tsx';
import { listDistinctGraphs } from './words.ts';

/** Compares any simulations. `parseRequest` describes its URL parameters; `run` and `round` select a moment. */
const Compare: PageView = ({ params }) => {
  const list = parseSelections(params);
  const request = parseRequest(params);
  const { value, error, isPending } = useCall('getAnswer', list.length === 0 ? null : request);
  // The last response stays visible until the next one arrives. If a question fails, it still fills the dropdowns.
  const last = useRef({ list: '', request, value });
  if (value !== undefined) last.current = { list: list.join('\n'), request, value };
  const isKept = last.current.list === list.join('\n') || (isPending && list.length > 0);
  const response = isKept ? last.current.value : undefined;
  const change = changeWith(params);
  return (
    <div class="compare" aria-busy={isPending}>
      <div class="row between">
        <h1>Compare</h1>
        <a class="selection" href={placeLink('simulations', { with: list })}>
          {list.length === 0 ? 'Select simulations' : 'Change the selection'}
        </a>
        <Suggestions list={list} />
      </div>
      {response !== undefined && (
        <>
          <QuestionChoices asked={request} response={response} onChange={change} />
          <Requirements asked={request} outcomes={response.outcomes} onChange={change} />
        </>
      )}
      {error !== undefined && (
        <div class="notice">
          <p class="wrong" role="alert">
            {error}
          </p>
          {hasQuestion(request) ? (
            <a href={placeLink('compare', { with: list })}>Use the default choices</a>
          ) : (
            <Selections list={list} onChange={(kept) => change({ with: kept })} />
          )}
        </div>
      )}
      {list.length > 0 && response === undefined && isPending && <p class="quiet">Comparing…</p>}
      {response !== undefined && error === undefined && (
        <Answered request={last.current.request} response={response} params={params} />
      )}
    </div>
  );
};

interface AnsweredProps extends ReportProps {
  readonly params: URLSearchParams;
}

function Answered({ request, response, params }: AnsweredProps) {
  const client = useClient();
  const { executions, figures } = response;
  const answers = useMemo(
    (): Answer[] => response.answers.map((text) => JSON.parse(text)),
    [response],
  );
  const names = new Set([...listDistinctGraphs(executions), ...executions.map(formatSubject)]);
  const title = `compare-${[...names].slice(0, 4).join('-')}`;
  const places = request.contestants.map((place) =>
    place.graph ? place : { ...place, execution: 0 },
  );
  const isRanked = executions.length <= MAX_RANKED && !executions.some(({ isTimed }) => isTimed);
  return (
    <>
      {answers.map((answer, index) => (
        <AnswerView key={index} answer={answer} />
      ))}
      <p class="row">
        <Report title={title} request={request} />
        <CsvButton
          label="Download all runs as CSV"
          title={`${title}-runs`}
          fetchText={() => runsCsv(client, places)}
        />
      </p>
      {figures.map((figure) => (
        <ServerFigure key={figure.title} figure={figure} />
      ))}
      {isRanked && !hasQuestion(request) && (
        <RunByRun executions={executions} params={params} title={title} />
      )}
      {answers.map((answer, index) => (
        <FurtherTables key={index} answer={answer} />
      ))}
      <ReportFigures key={JSON.stringify(request)} request={request} response={response} />
      <ExecutionList executions={executions} params={params} />
    </>
  );
}

/** Lets the user remove the selections that make a comparison fail. */
function Selections({ list, onChange }: { list: string[]; onChange: (kept: string[]) => void }) {
  return (
    <ul>
      {list.map((selection) => (
        <li key={selection} class="row">
          <Name text={selection} />
          <button
            type="button"
            aria-label={`Remove ${selection}`}
            onClick={() => onChange(list.filter((other) => other !== selection))}
          >
            Remove
          </button>
        </li>
      ))}
    </ul>
  );
}

export default Compare;
