/** Finds the graphs and protocols that an algorithm does not apply to, so that a comparison can go on without these pairs. */
import {
  GossipError,
  inputError,
  joinMessages,
  type Message,
  msg,
  setting,
} from '../../base/errors/index.ts';
import { formatCount } from '../../base/text/index.ts';
import type { Graph, GraphSource } from '../../graph/index.ts';
import type { Scores } from '../../graph/measures/finding.ts';
import {
  type LoadedStrategy,
  resolveAlgorithmName,
  type Strategy,
} from '../../strategies/index.ts';
import { requireScores, SCORE_NAMES } from '../networks/unique-scores.ts';
import type { Problem } from '../requests/expand.ts';
import { formatGraphNames } from './notices.ts';
import type { PlannedGraph, SimulationPlan } from './plan.ts';

/** An algorithm that does not apply to a graph or to a protocol, with the error that it would cause there. */
export interface Mismatch extends Problem {
  readonly algorithm: LoadedStrategy;
  readonly source: GraphSource;
  /** Set if this protocol is the cause, rather than the graph. */
  readonly protocol?: string;
}

/** Returns the error that an algorithm causes on one graph, or null if it applies. `plan` plans it on that graph alone. */
type MismatchFinder = (
  strategy: Strategy,
  plan: () => Promise<SimulationPlan>,
) => Promise<GossipError | null>;

/** The fields of the errors about a missing attribute. Edges that join components have none. */
const ATTRIBUTE_FIELDS: readonly unknown[] = ['spec.algorithm', 'spec.connect'];

/** Returns what a strategy reads that some graphs lack. */
function listNeeds({ measures, attributes = [], edgeAttributes = [] }: Strategy) {
  const scores = measures.filter((measure): measure is keyof typeof SCORE_NAMES =>
    Object.hasOwn(SCORE_NAMES, measure),
  );
  return { scores, attributes, edgeAttributes };
}

/** Creates a `MismatchFinder` that calls `eigenvector` at most once for each graph. */
export function createMismatchFinder(eigenvector: (graph: Graph) => Scores): MismatchFinder {
  const known = new Map<string, Scores>();

  function getEigenvector({ source, words }: PlannedGraph): Scores {
    const key = words.join();
    if (!known.has(key)) known.set(key, eigenvector(source.graph));
    return known.get(key)!;
  }

  return async (strategy, plan) => {
    const needs = listNeeds(strategy);
    if (Object.values(needs).flat().length === 0) return null;
    let planned: PlannedGraph | undefined;
    try {
      [planned] = (await plan()).graphs;
      for (const measure of needs.scores)
        requireScores(planned.source, measure, getEigenvector(planned));
      return null;
    } catch (error) {
      if (!(error instanceof GossipError)) throw error;
      // Any other problem is left for the real plan to report.
      const lacksAttribute =
        error.reason === 'InvalidGraph' && ATTRIBUTE_FIELDS.includes(error.field);
      return planned !== undefined || lacksAttribute ? error : null;
    }
  };
}

/**
 * Decides which mismatches a command can skip, and returns one warning for them all. The others are problems: a graph
 * on which nothing else runs would silently vanish from the results, and a baseline must run somewhere.
 *
 * @param plans the simulations that run
 */
export function judgeMismatches(
  mismatches: readonly Mismatch[],
  plans: readonly SimulationPlan[],
  baseline?: string,
): { warnings: Message[]; problems: Problem[] } {
  const running = Map.groupBy(
    plans.flatMap(({ graphs, algorithm }) => graphs.map(({ source }) => ({ source, algorithm }))),
    ({ source }) => source.name,
  );
  const fatal = mismatches.filter(({ source, algorithm, protocol }) => {
    const others = running.get(source.name) ?? [];
    // The same algorithm with another protocol is something to run, too.
    return !others.some(
      (other) => protocol !== undefined || other.algorithm.name !== algorithm.name,
    );
  });
  // A protocol causes the same error on every graph.
  const problems = [...new Map(fatal.map((mismatch) => [mismatch.error, mismatch])).values()];
  if (problems.length > 0 || mismatches.length === 0) return { warnings: [], problems };
  const error = baseline === undefined ? null : findBaselineError(baseline, mismatches, plans);
  if (error !== null) return { warnings: [], problems: [{ error, simulation: null }] };
  return { warnings: [describeMismatches(mismatches)], problems };
}

function findBaselineError(
  given: string,
  mismatches: readonly Mismatch[],
  plans: readonly SimulationPlan[],
): GossipError | null {
  const names = new Set([...plans, ...mismatches].map(({ algorithm }) => algorithm.name));
  const baseline = resolveAlgorithmName(given, [...names]);
  const isBaseline = ({ algorithm }: Mismatch | SimulationPlan) => algorithm.name === baseline;
  const mismatch = mismatches.find(isBaseline);
  if (mismatch === undefined || plans.some(isBaseline)) return null;
  const causes = mismatch.protocol === undefined ? 'graphs' : 'protocols';
  return inputError(
    msg`${setting({ baseline })} applies to none of the ${causes}, so nothing can be compared with it: choose another, such as ${setting({ baseline: plans[0].algorithm.name })} (${mismatch.error.text})`,
    { field: 'spec.baseline' },
  );
}

/** Names the algorithms that are left out for the same cause together, with the first error as the reason. */
function describeMismatches(mismatches: readonly Mismatch[]): Message {
  const byAlgorithm = Map.groupBy(mismatches, ({ algorithm, protocol }) =>
    JSON.stringify([algorithm.name, protocol === undefined]),
  );
  const algorithms = Array.from(byAlgorithm.values(), (same) => ({
    ...same[0],
    where: describeWhere(same),
  }));
  const groups = Map.groupBy(algorithms, ({ algorithm, protocol, where }) =>
    JSON.stringify([protocol === undefined && listNeeds(algorithm.strategy), where]),
  );
  const clauses = Array.from(groups.values(), ([{ algorithm, where, error }, ...others]) => {
    const more =
      others.length === 0 ? 'is' : `and ${formatCount(others.length, 'similar algorithm')} are`;
    return msg`${algorithm.name} ${more} left out ${where} (${error.text})`;
  });
  return joinMessages(clauses, '; ');
}

/** Returns "on karate" or "with push, pull", for mismatches that are all due to graphs or all due to protocols. */
function describeWhere(mismatches: readonly Mismatch[]): string {
  const protocols = new Set(mismatches.flatMap(({ protocol }) => protocol ?? []));
  if (protocols.size > 0) return `with ${[...protocols].join(', ')}`;
  const graphs = new Map(mismatches.map((mismatch) => [mismatch.source.name, mismatch]));
  return `on ${formatGraphNames([...graphs.values()])}`;
}
