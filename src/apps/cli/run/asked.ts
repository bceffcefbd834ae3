import { existsSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { inputError } from '../../../base/errors/index.ts';
import { readCommunities } from '../../../graph/communities/index.ts';
import { nameFromFile } from '../../../graph/formats/index.ts';
import type { GraphSource } from '../../../graph/index.ts';
import {
  type PlannedSimulation,
  plainSimulation,
  planResources,
  readResources,
  type SimulationSource,
} from '../../../simulation/plan/index.ts';
import { openNamedCode } from '../flags/named-code.ts';
import { overridesOf, type RunFlags } from '../flags/run-flags.ts';
import { notice } from '../terminal/print.ts';

/**
 * Plans the Simulations of the files. If the files have none, plans one simulation on all graphs, as defined by the
 * flags.
 *
 * @throws GossipError `input` if a simulation cannot run
 */
export async function askedFor(
  paths: readonly string[],
  flags: RunFlags,
): Promise<readonly PlannedSimulation[]> {
  if (paths.length === 0)
    throw inputError('no graphs: name files or folders, such as examples/karate.yaml');
  const strategies = openNamedCode(flags);
  const { graphs, simulations, warnings } = await readResources(paths);
  for (const warning of warnings) notice(warning);
  if (flags.name !== undefined && simulations.length > 1) {
    throw inputError(
      `--name cannot be combined with ${simulations.length} Simulations, which have their own names`,
    );
  }
  if (simulations.length + graphs.length === 0) {
    throw inputError(
      `there is no graph in ${paths.join(', ').slice(0, 200)}: name a file with one, such as examples/karate.yaml`,
    );
  }
  const complete = await communitiesOf(flags);
  const overrides = overridesOf(
    complete === undefined ? flags : { ...flags, communities: 'planted' },
  );
  const planning = await planResources({
    strategies,
    complete,
    ...(simulations.length > 0
      ? { resources: { graphs, simulations }, overrides }
      : {
          resources: { graphs, simulations: [simulationOf(paths, flags)] },
          overrides: { ...overrides, algorithms: flags.algorithm ?? ['default'] },
        }),
  });
  for (const warning of planning.warnings) notice(warning);
  const [problem] = planning.problems;
  if (problem !== undefined) throw problem.error;
  return planning.planned;
}

/** Returns a Simulation on all graphs. Flags override its other fields. */
function simulationOf([first]: readonly string[], { name }: RunFlags): SimulationSource {
  return plainSimulation(name ?? nameFromFile(basename(resolve(first))), 'the command line');
}

/** Values of --communities that are not files. */
const WORDS = ['louvain', 'planted'];

/**
 * Reads the file that --communities names.
 *
 * @returns a function that adds the communities to a graph, and throws GossipError `input` if the graph has other
 * nodes. undefined if the flag names no file
 * @throws GossipError `input` if the file is missing or invalid
 */
async function communitiesOf({
  communities,
}: RunFlags): Promise<((graph: GraphSource) => GraphSource) | undefined> {
  if (communities === undefined || WORDS.includes(communities)) return undefined;
  if (!existsSync(communities)) {
    throw inputError(
      `--communities ${communities}: there is no such file; use louvain, planted, or a file with the community of each node`,
    );
  }
  const give = await readCommunities(communities);
  const known = new Map<GraphSource, GraphSource>();
  return (graph) => {
    const before = known.get(graph);
    if (before !== undefined) return before;
    const { source, notices } = give(graph);
    notices.forEach(notice);
    known.set(graph, source);
    return source;
  };
}
