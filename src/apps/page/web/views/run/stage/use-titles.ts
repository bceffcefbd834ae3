import { useMemo } from 'preact/hooks';
import type {
  GetSimulationResponse,
  Simulation,
} from '../../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { useSimulations } from '../../../calls/simulations.ts';
import {
  contrastsOf,
  type Title,
  type Titled,
  titlesOf,
  titleText,
  withParameters,
} from '../../../simulation-titles.ts';

/** The titles in the run view. */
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
 * Returns titles that distinguish a run's execution from the simulation's other executions, and from other simulations
 * on the same graph.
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
    const onGraph = (one: Titled) => ({ ...one, graphs: [graph] });
    const executionsOf = ({ simulation, executions }: GetSimulationResponse) =>
      (executions.length > 0 ? executions : [{ parameters: '' }]).map(({ parameters }) =>
        onGraph(withParameters(simulation!, parameters)),
      );
    const executions = executionsOf(about);
    const own = executions[execution - 1] ?? executions[0];
    const [second] = beside === undefined ? [] : executionsOf(beside);
    const others = simulations.filter(
      (one) =>
        one.folder !== folder && one.graphs.includes(graph) && one.fields[hash] === fields[hash],
    );
    const listed = others.map((one) => (one.folder === second?.folder ? second : onGraph(one)));
    const all = [...new Set([...listed, ...executions, second ?? own])];
    const titles = titlesOf(all);
    const pair = contrastsOf(second === undefined ? [own] : [own, second]);
    const isSameSubject = pair[0].subject === pair[1]?.subject;
    return {
      own: titles[all.indexOf(own)],
      beside: second && titles[all.indexOf(second)],
      labels: pair.map((title) => (isSameSubject && title.details.join(' · ')) || titleText(title)),
      others: new Map(others.map((one, index) => [one, titles[index]])),
    };
  }, [about, graph, execution, beside, simulations]);
}
