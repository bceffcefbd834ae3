import type { ComponentChildren } from 'preact';
import { useMemo } from 'preact/hooks';
import type { Answer } from '../../../../../analysis/answer/answer.ts';
import { MANY_ROWS, sortTables } from '../../../../../analysis/answer/arrange.ts';
import { AnswerNotes, AnswerTable, Headline } from '../../answer/answer.tsx';
import { chartAnswer } from '../../answer/answer-chart.ts';
import { useClient } from '../../calls/client.ts';
import { DotChart } from '../../charts/dot-chart.tsx';
import { CsvButton } from '../../charts/download-button.tsx';
import { PictureButtons } from '../../charts/frame.tsx';
import { formatSubject } from '../../simulation-titles.ts';
import { runsCsv } from '../simulations/runs-csv.ts';
import { MAX_RANKED } from '../simulations/selection.ts';
import { ExecutionList } from './execution-list.tsx';
import { drawRanking } from './ranking-picture.ts';
import { Report, ReportFigures, type ReportProps, ServerFigure } from './report.tsx';
import { hasQuestion } from './request.ts';
import { RunByRun } from './run-by-run.tsx';
import { listDistinctGraphs } from './words.ts';

/** A table with more rows would push all else off the screen, and repeat the names of the chart above it. */
const MAX_OPEN_ROWS = 5;

/** Shows the answers of a comparison, each with its chart first, and then the runs behind them. */
export function Answered({ request, response, params }: ReportProps & { params: URLSearchParams }) {
  const client = useClient();
  const { executions, question } = response;
  const answers = useMemo(
    (): Answer[] => response.answers.map((text) => JSON.parse(text)),
    [response],
  );
  const names = new Set([...listDistinctGraphs(executions), ...executions.map(formatSubject)]);
  const title = `compare-${[...names].slice(0, 4).join('-')}`;
  const isRanked = executions.length <= MAX_RANKED && !executions.some(({ isTimed }) => isTimed);
  const isLong = executions.length > MANY_ROWS;
  const figures = response.figures.map((figure) => (
    <ServerFigure key={figure.title} figure={figure} />
  ));
  // The server's first figure shows a trend or a choice. Rankings are drawn here.
  const isRanking = question!.by === '' && request.require.length === 0;
  const lead = isRanking || answers.length > 1 ? undefined : figures.shift();
  const further = answers.flatMap((answer) => sortTables(answer).slice(1));
  return (
    <>
      {answers.map((answer, index) => (
        <AnswerView
          key={index}
          answer={answer}
          request={request}
          response={response}
          figure={lead}
          title={title}
        />
      ))}
      <p class="row">
        <Report title={title} request={request} />
        <CsvButton
          label="Download all runs as CSV"
          title={`${title}-runs`}
          fetchText={() => runsCsv(client, request.contestants)}
        />
      </p>
      {figures.length > 0 && (
        <Folded title="More figures" isFolded={isLong}>
          {figures}
        </Folded>
      )}
      {isRanked && !hasQuestion(request) && (
        <RunByRun
          executions={executions}
          params={params}
          title={title}
          outcome={question!.outcome}
        />
      )}
      {further.length > 0 && (
        <Folded title="More tables" isFolded={isLong}>
          {further.map((table, index) => (
            <AnswerTable key={index} table={table} />
          ))}
        </Folded>
      )}
      <ReportFigures key={JSON.stringify(request)} request={request} response={response} />
      <details class="folded" open={!isLong}>
        <summary>Watch the runs</summary>
        <ExecutionList executions={executions} params={params} />
      </details>
    </>
  );
}

interface AnswerViewProps extends ReportProps {
  readonly answer: Answer;
  /** Takes the place of the chart of a ranking. */
  readonly figure: ComponentChildren;
  /** The title that downloaded files are named after. */
  readonly title: string;
}

function AnswerView({ answer, request, response, figure, title }: AnswerViewProps) {
  const [table] = sortTables(answer);
  // After the table of a question, the others repeat its values, with the ranks of another outcome.
  const charted = hasQuestion(request) ? { ...answer, tables: [table] } : answer;
  const chart = figure ? null : chartAnswer(charted, response);
  const hasChart = chart !== null && chart.rows.length > 1;
  return (
    <>
      <section class="answer" aria-label="Answer">
        <Headline answer={answer} />
      </section>
      {figure}
      {hasChart && (
        <figure class="chart ranked">
          <DotChart {...chart} label="Ranking" />
          <div class="downloads">
            <PictureButtons
              title="the ranking"
              fileName={`${title}-ranking`}
              picture={(palette) => drawRanking(chart, palette)}
            />
          </div>
        </figure>
      )}
      <Folded title="Show all columns" isFolded={hasChart && table.rows.length > MAX_OPEN_ROWS}>
        <AnswerTable table={table} />
      </Folded>
      <AnswerNotes answer={answer} />
    </>
  );
}

function Folded(props: { title: string; isFolded: boolean; children: ComponentChildren }) {
  if (!props.isFolded) return props.children;
  return (
    <details class="folded">
      <summary>{props.title}</summary>
      {props.children}
    </details>
  );
}
