import { useMemo, useState } from 'preact/hooks';
import { formatCount } from '../../../../../base/errors/index.ts';
import { useSimulations } from '../../calls/simulations.ts';
import { useCall } from '../../calls/use-request.ts';
import { decimal, timestampText } from '../../format.ts';
import { Name } from '../../name.tsx';
import { formatSubject } from '../../simulation-titles.ts';
import { differences } from '../simulations/differences.ts';
import { filterRows } from '../simulations/rows.ts';
import { selectedParam } from '../simulations/selection.ts';

const MAX_SHOWN = 30;

export interface AddProps {
  readonly list: readonly string[];
  /**
   * The search is initially restricted to this graph, which is the graph of the first execution in the comparison. Null
   * allows any graph.
   */
  readonly graph: string | null;
  readonly onAdd: (execution: string) => void;
}

/** Searches the stored simulations for an execution to add to the comparison. */
export function Add({ list, graph, onAdd }: AddProps) {
  const { simulations, isComplete, error } = useSimulations();
  const [text, setText] = useState('');
  const [isAnyGraph, setAnyGraph] = useState(false);
  const [opened, setOpened] = useState<string | null>(null);
  const apart = useMemo(() => differences(simulations), [simulations]);
  const only = isAnyGraph ? null : graph;
  const matching = filterRows(
    simulations.filter(({ graphs }) => only === null || graphs.includes(only)),
    text,
  );
  const found = !isComplete
    ? 'Loading…'
    : matching.length > MAX_SHOWN
      ? `${formatCount(matching.length, 'simulation')}, showing the first ${MAX_SHOWN}`
      : formatCount(matching.length, 'simulation');
  return (
    <div class="add">
      <search class="row">
        <label class="row grow">
          Search
          <input
            type="search"
            class="grow"
            placeholder="name, algorithm, graph, seed"
            value={text}
            onInput={({ currentTarget }) => setText(currentTarget.value)}
          />
        </label>
        {graph !== null && (
          <label class="row tight">
            <input
              type="checkbox"
              checked={isAnyGraph}
              onChange={({ currentTarget }) => setAnyGraph(currentTarget.checked)}
            />
            include graphs other than <Name text={graph} />
          </label>
        )}
      </search>
      <p role="status" class={error === undefined ? 'quiet' : 'wrong'}>
        {error ?? found}
      </p>
      <ul>
        {matching.slice(0, MAX_SHOWN).map((simulation) => {
          const { folder, name, timestamp } = simulation;
          return (
            <li key={folder}>
              <div class="row tight">
                <button
                  type="button"
                  aria-expanded={opened === folder}
                  onClick={() => setOpened(opened === folder ? null : folder)}
                >
                  {formatSubject(simulation)}
                </button>
                <Name text={name} /> <Name text={apart.get(simulation) ?? ''} />
                <span class="quiet moment">{timestampText(timestamp)}</span>
              </div>
              {opened === folder && (
                <Executions folder={folder} list={list} onAdd={onAdd} graph={only} />
              )}
            </li>
          );
        })}
      </ul>
    </div>
  );
}

/** Lists each execution of a simulation on each of its graphs, with a button that adds it to the comparison. */
function Executions({ folder, list, graph, onAdd }: AddProps & { folder: string }) {
  const { value, error } = useCall('getSimulation', { folder });
  if (error !== undefined) return <p class="wrong">{error}</p>;
  if (value === undefined) return <p class="quiet">Loading…</p>;
  const { summaries, executions } = value;
  const matching = summaries.filter(
    (summary) => summary.runs > 0 && (graph === null || summary.graph === graph),
  );
  if (matching.length === 0) return <p class="quiet">No finished runs.</p>;
  return (
    <ul>
      {matching.slice(0, MAX_SHOWN).map((summary) => {
        const { execution } = summary;
        const key = selectedParam({ folder, graph: summary.graph, execution });
        const { parameters = '' } = executions.find((entry) => entry.execution === execution) ?? {};
        return (
          <li key={key} class="row">
            <button type="button" disabled={list.includes(key)} onClick={() => onAdd(key)}>
              Add
            </button>
            <span>
              {parameters || 'no parameters'} on <Name text={summary.graph} />
            </span>
            <span class="quiet">
              {formatCount(summary.runs, 'run')}, {decimal(summary.mean)} rounds
            </span>
          </li>
        );
      })}
    </ul>
  );
}
