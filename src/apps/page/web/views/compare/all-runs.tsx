import { memo } from 'preact/compat';
import {
  capitalized,
  formatValue,
  PLAIN,
  probabilityText,
  rankText,
} from '../../../../../analysis/answer/format.ts';
import { useClient } from '../../calls/client.ts';
import { CsvButton } from '../../charts/download-button.tsx';
import { decimal } from '../../format.ts';
import { useMeasures } from '../../measures/graph-measures.tsx';
import { MAIN_MEASURES, measureText } from '../../measures/words.ts';
import { Name } from '../../name.tsx';
import { goTo, linkWith, placeLink } from '../../place.ts';
import { nameText } from '../../simulation-titles.ts';
import { Heads, Scroll } from '../../table.tsx';
import { runsCsv } from '../simulations/runs-csv.ts';
import type { ShownExecution } from './executions.ts';
import { parseExecutionList, withFirst, without } from './list.ts';
import { Report } from './report.tsx';
import { explainMissingT99, listDistinctGraphs, runsText, speedUpText } from './words.ts';

interface AllRunsProps {
  readonly all: readonly ShownExecution[];
  /** The index in `all` of the execution that the others are compared with. */
  readonly baseline: number;
  /** Sentences that explain the numbers. */
  readonly caption: readonly string[];
  readonly params: URLSearchParams;
  /** The prefix of the names of downloaded files. */
  readonly title: string;
}

/** The statistics of all runs, with download buttons. Memoized, because playback rerenders the view on every round. */
export const AllRuns = memo((props: AllRunsProps) => {
  const { all, baseline, title } = props;
  const client = useClient();
  const places = all.map(({ place }) => place);
  const candidates = all.flatMap(({ compared }) => compared.contestant ?? []);
  return (
    <>
      <h2>All numbers</h2>
      <StatisticsTable {...props} />
      <p class="row">
        <CsvButton
          label="Download all runs as CSV"
          title={`${title}-runs`}
          fetchText={() => runsCsv(client, places)}
        />
        <Report title={title} request={{ contestants: candidates, baseline: baseline + 1 }} />
      </p>
    </>
  );
});

const NUMBERS = ['Runs', 'Rounds (95 % CI)', 'Median'];

function StatisticsTable({ all, baseline, caption, params }: AllRunsProps) {
  const list = parseExecutionList(params);
  const remove = (key: string) => goTo(linkWith('compare', params, { with: without(list, key) }));
  const makeBaseline = (key: string) =>
    goTo(linkWith('compare', params, { with: withFirst(list, key), baseline: key }));
  // Show the comparison columns only if at least one row has either a speed-up over the baseline or a reason why it
  // could not be compared. A table with a single row has neither.
  const isCompared = all.some(({ compared }) => compared.speedUp || compared.unpaired);
  const speedUp = [`Speed-up over ${nameText(all[baseline].compared.algorithm)} (95 % CI)`, 'p'];
  const ordered = all.toSorted((a, b) => a.compared.place - b.compared.place);
  const hasGraphs = listDistinctGraphs(all.map(({ compared }) => compared)).length > 1;
  const measure = hasGraphs ? parseGraphMeasure(params) : null;
  return (
    <>
      {hasGraphs && <MeasureChoice params={params} />}
      <Scroll label="Comparison table">
        <table class="contestants">
          <thead>
            <tr>
              {isCompared && <Heads names={['Rank']} isNumber />}
              <Heads names={['Strategy', ...(hasGraphs ? ['Graph'] : [])]} />
              {measure !== null && <Heads names={[capitalized(MAIN_MEASURES[measure])]} isNumber />}
              <Heads names={[...NUMBERS, ...(isCompared ? speedUp : [])]} isNumber />
              <Heads names={['Must know']} />
              <Heads names={['t99', 'Busiest node']} isNumber />
              <td />
            </tr>
          </thead>
          <tbody>
            {ordered.map((shown) => {
              const { compared, key, label, color, dashed, place } = shown;
              const { summary, speedUp } = compared;
              const isBaseline = shown === all[baseline];
              return (
                <tr key={key}>
                  {isCompared && <td class="number">{rankText(compared.ranks ?? null)}</td>}
                  <th scope="row">
                    <span
                      class={dashed ? 'swatch dashed' : 'swatch'}
                      style={{ borderColor: color }}
                    />
                    {label}
                    <span class="parameters quiet">{compared.parameters}</span>
                    <span class="parameters">
                      <a href={placeLink('simulations', { simulation: place.folder })}>
                        <Name text={compared.name} />
                      </a>
                    </span>
                  </th>
                  {hasGraphs && (
                    <td>
                      <Name text={place.graph} />
                    </td>
                  )}
                  {measure !== null && (
                    <MeasureCell folder={place.folder} graph={place.graph} measure={measure} />
                  )}
                  <td class="number">
                    {runsText(summary?.runs ?? 0, summary?.converged ?? 0, summary?.cutOff)}
                  </td>
                  <td class="number">
                    {summary?.mean === undefined
                      ? '–'
                      : formatValue(summary.mean, PLAIN, summary.interval ?? null)}
                  </td>
                  <td class="number">{summary?.median ?? '–'}</td>
                  {isCompared && (
                    <>
                      <td class={compared.unpaired === '' ? 'number' : 'why'}>
                        {speedUpText(compared)}
                      </td>
                      <td class="number">{probabilityText(speedUp?.probability ?? null)}</td>
                    </>
                  )}
                  <td class="knows">{compared.knows || 'unknown'}</td>
                  <td class="number">{decimal(summary?.t99, 1)}</td>
                  <td class="number">{decimal(summary?.maxLoad, 1)}</td>
                  <td>
                    <span class="row tight">
                      {isBaseline ? (
                        <span class="quiet">baseline</span>
                      ) : (
                        <button
                          type="button"
                          aria-label={`Make baseline: ${label}`}
                          onClick={() => makeBaseline(key)}
                        >
                          Make baseline
                        </button>
                      )}
                      <button
                        type="button"
                        aria-label={`Remove ${label}`}
                        onClick={() => remove(key)}
                      >
                        Remove
                      </button>
                    </span>
                  </td>
                </tr>
              );
            })}
          </tbody>
        </table>
      </Scroll>
      <p class="quiet small">
        {[...caption, ...explainMissingT99(all.map(({ compared }) => compared))].join(' ')}
      </p>
    </>
  );
}

/** Returns the graph measure that the URL selects as a table column, or null if it selects none. */
function parseGraphMeasure(params: URLSearchParams): string | null {
  const name = params.get('measure') ?? '';
  return Object.hasOwn(MAIN_MEASURES, name) ? name : null;
}

/** A dropdown that selects the graph measure shown in the table. */
function MeasureChoice({ params }: { params: URLSearchParams }) {
  return (
    <label class="row">
      Graph measure
      <select
        value={parseGraphMeasure(params) ?? ''}
        onChange={({ currentTarget: { value } }) =>
          goTo(linkWith('compare', params, { measure: value || null }), { replace: true })
        }
      >
        <option value="">none</option>
        {Object.entries(MAIN_MEASURES).map(([name, text]) => (
          <option key={name} value={name}>
            {text}
          </option>
        ))}
      </select>
    </label>
  );
}

/** A table cell with the value of a graph's measure. */
function MeasureCell({
  folder,
  graph,
  measure,
}: {
  folder: string;
  graph: string;
  measure: string;
}) {
  const { value, error } = useMeasures(folder, graph, [measure]);
  const [found] = value?.measures ?? [];
  return (
    <td class="number" title={error ?? value?.remarks.join('; ')}>
      {found === undefined ? (error === undefined ? '…' : '–') : measureText(found)}
    </td>
  );
}
