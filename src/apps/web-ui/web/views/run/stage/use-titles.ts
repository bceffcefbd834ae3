import { useMemo } from 'preact/hooks';
import type {
  GetSimulationResponse,
  Simulation,
} from '../../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { useSimulations } from '../../../calls/simulations.ts';
import {
  createTitles,
  type Title,
  type Titled,
  titleText,
  withParameters,
} from '../../../simulation-titles.ts';

interface RunTitles {
  readonly own: Title;
  /** The title of the second run in a side-by-side view, if there is one. */
  readonly beside: Title | undefined;
  /** Short labels that distinguish the two runs. */
  readonly labels: readonly string[];
  /** The titles of the other simulations on the same graph. */
  readonly others: ReadonlyMap<Simulation, Title>;
}

/**
 * Returns the titles for the run view. Each title names the settings needed to tell the run's execution apart from the
 * other executions of its simulation, and from other simulations on the same graph.
 */
export function useTitles(
  about: GetSimulationResponse,
  { graph, execution }: { graph: string; execution: number },
  beside: GetSimulationResponse | undefined,
): RunTitles {
  const { simulations } = useSimulations();
  return useMemo(() => {
    const { folder, fields } = about.simulation!;
    const hash = `graph ${graph}`;
    const onGraph = (titled: Titled) => ({ ...titled, graphs: [graph] });
    const listExecutions = ({ simulation, executions }: GetSimulationResponse) =>
      (executions.length > 0 ? executions : [{ parameters: '' }]).map(({ parameters }) =>
        onGraph(withParameters(simulation!, parameters)),
      );
    const executions = listExecutions(about);
    const current = executions[execution - 1] ?? executions[0];
    const [second] = beside === undefined ? [] : listExecutions(beside);
    const others = simulations.filter(
      (other) =>
        other.folder !== folder &&
        !other.isTimed &&
        other.graphs.includes(graph) &&
        other.fields[hash] === fields[hash],
    );
    const listed = others.map((other) =>
      other.folder === second?.folder ? second : onGraph(other),
    );
    const all = [...new Set([...listed, ...executions, second ?? current])];
    const titles = createTitles(all);
    const pair = createTitles(second === undefined ? [current] : [current, second], 'together');
    const isSameSubject = pair[0].subject === pair[1]?.subject;
    return {
      own: titles[all.indexOf(current)],
      beside: second && titles[all.indexOf(second)],
      labels: pair.map((title) => (isSameSubject && title.details.join(' · ')) || titleText(title)),
      others: new Map(others.map((other, index) => [other, titles[index]])),
    };
  }, [about, graph, execution, beside, simulations]);
}
