import { useRef } from 'preact/hooks';
import type { GetTrendResponse, Table } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { Answer } from '../../answer/answer-line.tsx';
import { useCall } from '../../calls/use-request.ts';
import { goTo, linkWith, type PageView, placeLink } from '../../place.ts';
import { humanizeText } from '../../simulation-titles.ts';
import { Scroll } from '../../table.tsx';
import { Report, ServerFigure } from '../compare/report.tsx';
import { Suggestions } from '../compare/suggestions.tsx';
import { MAX_COMPARED, parseSelected } from '../simulations/selection.ts';
import { QuestionChoices } from './question.tsx';
import '../compare/compare.css';
import './trend.css';

/**
 * Shows an outcome as a function of a setting.
 *
 * Each value of the URL parameter `with` selects either a whole simulation ("folder") or a single execution
 * ("folder/graph/execution"). The URL parameters `outcome`, `by` and `panels` correspond to the flags of the `gossip
 * compare` command.
 */
const Trend: PageView = ({ params }) => {
  const list = [...new Set(params.getAll('with'))];
  const question = {
    outcome: params.get('outcome') ?? '',
    by: params.get('by') ?? '',
    panels: (params.get('panels') ?? '').split(',').filter(Boolean),
  };
  const request = { contestants: list.map(parseSelected), question };
  const { value, error, isPending } = useCall('getTrend', list.length === 0 ? null : request);
  // Keep the last successful response, so that it stays visible while a new request is pending. If the new request
  // fails, the dropdowns are still filled from the kept response.
  const last = useRef<{ of: string; told: GetTrendResponse }>(undefined);
  if (value !== undefined) last.current = { of: list.join('\n'), told: value };
  const response = last.current?.of === list.join('\n') ? last.current.told : undefined;
  const hasQuestion = ['outcome', 'by', 'panels'].some((name) => params.has(name));
  const isFew = list.length <= MAX_COMPARED && request.contestants.every(({ graph }) => graph);
  return (
    <div class="compare trend" aria-busy={isPending}>
      <div class="row between">
        <h1>Outcome by setting</h1>
        {list.length > 0 && isFew && (
          <a class="other-view" href={placeLink('compare', { with: list })}>
            Compare run by run
          </a>
        )}
        <Suggestions view="trend" list={list} />
      </div>
      {response !== undefined && (
        <QuestionChoices
          asked={question}
          told={response}
          onChange={(changes) => goTo(linkWith('trend', params, changes))}
        />
      )}
      {error !== undefined && (
        <div class="notice">
          <p class="wrong" role="alert">
            {error}
          </p>
          {hasQuestion && <a href={placeLink('trend', { with: list })}>Use the default choices</a>}
        </div>
      )}
      {list.length > 0 && response === undefined && isPending && <p class="quiet">Comparing…</p>}
      {response !== undefined && error === undefined && (
        <>
          <div class="finding">
            <Answer {...response} />
            {response.figure && <ServerFigure figure={response.figure} />}
          </div>
          <TrendTable table={response.table!} />
          <p class="quiet small">{response.caption.join(' ')}</p>
          <p class="row">
            <Report title={response.figure?.title ?? 'trend'} request={request} />
          </p>
        </>
      )}
    </div>
  );
};

function TrendTable({ table: { title, head, isNumber, rows } }: { table: Table }) {
  const kind = (column: number) => (isNumber[column] ? 'number' : undefined);
  return (
    <>
      <h2>{humanizeText(title)}</h2>
      <Scroll label="Table of the outcome">
        <table>
          <thead>
            <tr>
              {head.map((name, column) => (
                <th key={column} scope="col" class={kind(column)}>
                  {humanizeText(name)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map(({ cells }, row) => (
              <tr key={row}>
                {cells.map((cell, column) => (
                  <td key={column} class={kind(column)}>
                    {humanizeText(cell)}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </Scroll>
    </>
  );
}

export default Trend;
