import type { Run } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { type SimulationClient, useClient } from '../../calls/client.ts';
import { useAnswer } from '../../calls/use-request.ts';
import { CsvButton } from '../../charts/download-button.tsx';
import { count, counted, decimal } from '../../format.ts';
import { placeLink } from '../../place.ts';
import { Chunks, Heads, Scroll } from '../../table.tsx';
import { type RunsPlace, runPages } from './run-pages.ts';
import { runsCsv } from './runs-csv.ts';

const COLUMNS = ['Run', 'Rounds', 't50', 't90', 't99', 'Exchanges', 'Useful', 'Busiest node'];
/** Columns that only some simulations have. */
const FURTHER: readonly (readonly [string, (run: Run) => string | undefined])[] = [
  ['Messages', ({ messages }) => (messages === undefined ? undefined : count(messages))],
  ['Lost', ({ lost }) => (lost === undefined ? undefined : count(lost))],
  ['Reached', ({ reached }) => reached?.toString()],
  ['Residue', ({ residue }) => residue?.toString()],
];

/** The runs of one execution on one graph, with links to each run. */
export function Runs({ folder, graph, execution }: RunsPlace) {
  const client = useClient();
  const place = { folder, graph, execution };
  const { value: runs, error } = useAnswer(
    (signal) => allRuns(client, place, signal),
    [client, folder, graph, execution],
  );
  if (error !== undefined) return <p class="wrong">{error}</p>;
  if (runs === undefined) return <p class="quiet">Loading runs…</p>;
  const further = FURTHER.filter(([, cell]) => runs.some((run) => cell(run) !== undefined));
  const columns = [...COLUMNS, ...further.map(([name]) => name)];
  return (
    <section aria-label="Runs">
      <p class="row">
        <span>{counted(runs.length, 'run')}</span>
        <CsvButton
          label="Download as CSV"
          title={`${folder}-${graph}-${execution}-runs`}
          fetchText={() => runsCsv(client, [place])}
        />
        <CsvButton
          label="Download all runs of the simulation"
          title={`${folder}-runs`}
          fetchText={() => runsCsv(client, [{ folder, graph: '', execution: 0 }])}
        />
      </p>
      <Scroll label="Table of runs" isTall>
        <table aria-rowcount={runs.length + 1}>
          <thead>
            <tr>
              <Heads names={columns} isNumber />
              <Heads names={['Converged']} />
            </tr>
          </thead>
          <Chunks
            rows={runs}
            columns={columns.length + 1}
            row={(run, index) => (
              <tr key={run.run} aria-rowindex={index + 2}>
                <td class="number">
                  <a
                    href={placeLink('run', { simulation: folder, graph, execution, run: run.run })}
                  >
                    {run.run}
                  </a>
                </td>
                <td class="number">{count(run.rounds)}</td>
                <td class="number">{run.t50 ?? '–'}</td>
                <td class="number">{run.t90 ?? '–'}</td>
                <td class="number">{run.t99 ?? '–'}</td>
                <td class="number">{run.exchanges === undefined ? '–' : count(run.exchanges)}</td>
                <td class="number">{run.useful === undefined ? '–' : count(run.useful)}</td>
                <td class="number">{decimal(run.maxLoad)}</td>
                {further.map(([name, cell]) => (
                  <td key={name} class="number">
                    {cell(run)}
                  </td>
                ))}
                <td>{run.converged ? 'yes' : <span class="wrong">no</span>}</td>
              </tr>
            )}
          />
        </table>
      </Scroll>
    </section>
  );
}

async function allRuns(
  client: SimulationClient,
  place: RunsPlace,
  signal: AbortSignal,
): Promise<Run[]> {
  const runs: Run[] = [];
  for await (const page of runPages(client, place, signal)) runs.push(...page);
  return runs;
}
