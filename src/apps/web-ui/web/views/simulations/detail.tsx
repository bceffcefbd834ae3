import { lazy, Suspense } from 'preact/compat';
import { type Cell, selectColumns } from '../../../../../analysis/answer/answer.ts';
import { omitEmpty } from '../../../../../analysis/answer/arrange.ts';
import type {
  Execution,
  GetSimulationResponse,
  Summary,
} from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { cutOffText } from '../../../../../simulator/record/outcomes.ts';
import { AnswerCells, AnswerHeads } from '../../answer/answer.tsx';
import { useCall } from '../../calls/use-request.ts';
import { download } from '../../charts/download.ts';
import { count } from '../../format.ts';
import { Name } from '../../name.tsx';
import { goTo, linkWith, placeLink } from '../../place.ts';
import { epidemicOf } from '../../simulation-titles.ts';
import { Heads, Scroll } from '../../table.tsx';
import { Runs } from './runs.tsx';
import { selectedParam, watchLink } from './selection.ts';

/**
 * The component that shows a graph's measures, loaded lazily. If it fails to load, it renders nothing, so that the rest
 * of the details remain usable.
 */
const GraphMeasures = lazy(() =>
  import('../../measures/graph-measures.tsx').catch(() => ({ default: () => <></> })),
);

const Course = lazy(() => import('./course.tsx').catch(() => ({ default: () => <></> })));

interface DetailProps {
  readonly folder: string;
  /** The graphs that the filter asks for. */
  readonly wanted: readonly string[];
  readonly params: URLSearchParams;
  readonly chosen: readonly string[];
  readonly onChoose: (choices: readonly string[], isChosen: boolean) => void;
}

/** The details of a simulation: statistics by graph and execution, and the runs of the selected execution. */
export default function Detail(props: DetailProps) {
  const { folder, wanted, params } = props;
  const { value, error } = useCall('getSimulation', { folder });
  if (error !== undefined) return <p class="wrong">{error}</p>;
  if (value === undefined) return <p class="quiet">Loading…</p>;
  const { manifest, graphs, summaries } = value;
  const simulation = value.simulation!;
  const { isTimed, isWithoutGraph, hasManifest, fields } = simulation;
  const { graph, execution } = readOpenRuns(params);
  // Show the measures of only one graph at a time, because a simulation can have hundreds of graphs.
  const measured = graph || (wanted.length === 1 ? wanted[0] : '');
  // The table's means do not tell how an epidemic runs its course, or how the error of a mean falls.
  const hasCourse = epidemicOf(simulation) !== '' || (!isTimed && fields.aggregate === 'mean');
  const shown = summaries.find(
    (summary) =>
      summaries.length === 1 || (summary.graph === graph && summary.execution === execution),
  );
  const total = (field: 'runs' | 'cutOff') =>
    summaries.reduce((sum, summary) => sum + summary[field], 0);
  return (
    <div class="detail">
      {hasCourse && shown && (
        <Suspense fallback={null}>
          <Course selection={selectedParam({ ...shown, folder })} />
        </Suspense>
      )}
      <StatisticsTable {...props} about={value} />
      {total('cutOff') > 0 && (
        <p class="quiet">
          {cutOffText(total('cutOff'), total('runs'))}. These runs are included in the statistics
          for the number of rounds, unless it was the source that was cut off.
        </p>
      )}
      {measured !== '' && !isWithoutGraph && (
        <Suspense fallback={null}>
          <GraphMeasures key={measured} folder={folder} graph={measured} />
        </Suspense>
      )}
      {graph !== '' && (
        <Runs simulation={simulation} folder={folder} graph={graph} execution={execution} />
      )}
      <p class="row">
        {hasManifest && !isWithoutGraph && graphs.length > 0 && (
          <a href={placeLink('start', { graph: `stored/${folder}/${measured || wanted[0]}` })}>
            New simulation on this graph
          </a>
        )}
        {manifest !== '' && (
          <button
            type="button"
            onClick={() =>
              download('manifest.json', new Blob([manifest], { type: 'application/json' }))
            }
          >
            Download manifest.json
          </button>
        )}
      </p>
    </div>
  );
}

/** Returns the graph and the execution whose runs are listed. The graph is empty if none are. */
function readOpenRuns(params: URLSearchParams): { graph: string; execution: number } {
  return { graph: params.get('graph') ?? '', execution: Number(params.get('execution')) || 0 };
}

interface TableProps extends DetailProps {
  readonly about: GetSimulationResponse;
}

/** The main outcomes of each execution on each graph. */
function StatisticsTable(props: TableProps) {
  const { simulation, executions, summaries } = props.about;
  const table = JSON.parse(props.about.outcomes || '{"title": "", "columns": [], "rows": []}');
  const outcomes = selectColumns(omitEmpty(table), ({ priority }) => priority <= 2);
  const parametersByExecution = formatParameters(executions, simulation!.isTimed);
  return (
    <Scroll label="Statistics">
      <table>
        <caption class="unseen">Statistics by graph and execution</caption>
        <thead>
          <tr>
            <th scope="col">
              <span class="unseen">Compare</span>
            </th>
            <Heads names={['Graph']} />
            <Heads names={['Nodes', 'Edges']} isNumber />
            <Heads names={['Parameters']} />
            <Heads names={['Runs']} isNumber />
            <AnswerHeads table={outcomes} />
            <th scope="col">
              <span class="unseen">List of runs</span>
            </th>
          </tr>
        </thead>
        <tbody>
          {summaries.map((summary, row) => (
            <StatisticsRow
              key={`${summary.execution} ${summary.graph}`}
              {...props}
              summary={summary}
              parameters={parametersByExecution.get(summary.execution)}
              cells={outcomes.rows[row]}
            />
          ))}
        </tbody>
      </table>
    </Scroll>
  );
}

interface RowProps extends TableProps {
  readonly summary: Summary;
  readonly parameters: string | undefined;
  readonly cells: readonly Cell[];
}

/** One execution on one graph, with the controls that select it for a comparison and list its runs. */
function StatisticsRow(props: RowProps) {
  const { folder, params, chosen, onChoose, about, summary, parameters, cells } = props;
  const { graph, execution } = summary;
  const at = { folder, graph, execution };
  const choice = selectedParam(at);
  const size = about.graphs.find(({ name }) => name === graph);
  const open = readOpenRuns(params);
  const isOpen = open.graph === graph && open.execution === execution;
  const toggled = isOpen ? { graph: null, execution: null } : { graph, execution: `${execution}` };
  const toggleRuns = () => goTo(linkWith('simulations', params, toggled), { replace: true });
  return (
    <tr>
      <td>
        <input
          type="checkbox"
          checked={chosen.includes(choice)}
          aria-label={`Compare ${parameters || 'the runs'} on ${graph}`}
          onChange={({ currentTarget }) => onChoose([choice], currentTarget.checked)}
        />
      </td>
      <td>
        <a href={watchLink(at, about.simulation!.isTimed)}>
          <Name text={graph} />
        </a>
      </td>
      <td class="number">
        {size === undefined ? '–' : count(size.nodes)}
        <CountNote number={size?.leftOutNodes} what="left out" />
      </td>
      <td class="number">
        {size === undefined ? '–' : count(size.edges)}
        <CountNote number={size?.addedEdges} what="added" />
      </td>
      <td>
        <Name text={parameters || '–'} />
      </td>
      <td class="number">{count(summary.runs)}</td>
      <AnswerCells cells={cells} />
      <td>
        <button type="button" aria-expanded={isOpen} onClick={toggleRuns}>
          Runs
        </button>
      </td>
    </tr>
  );
}

/** Timed protocols have many parameters, so this names only those in which their executions differ. */
function formatParameters(executions: readonly Execution[], isTimed: boolean): Map<number, string> {
  const words = executions.map(({ parameters }) => parameters.split(' '));
  const shared = isTimed
    ? words[0]?.filter((word) => words.every((all) => all.includes(word)))
    : [];
  const format = (index: number) => words[index].filter((word) => !shared.includes(word)).join(' ');
  return new Map(executions.map(({ execution }, index) => [execution, format(index)]));
}

/**
 * Shows a count in parentheses after a table cell's value. For a disconnected graph, for example, it shows how many
 * nodes were left out, or how many edges were added to connect the graph. Renders nothing if the count is 0.
 */
function CountNote({ number = 0, what }: { number?: number; what: string }) {
  return number === 0 ? null : <span class="quiet">{` (${count(number)} ${what})`}</span>;
}
