import { existsSync, statSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import {
  copyError,
  type GossipError,
  inputError,
  joinErrors,
  render,
  spellError,
  withoutRepeats,
} from '../../../base/errors/index.ts';
import { locateProgramFile } from '../../../base/runtime/index.ts';
import type { Settings } from '../../../base/schema/record.ts';
import { nameFromFile, nameFromGraphFile, pickReading } from '../../../graph/formats/index.ts';
import type { GraphSource } from '../../../graph/index.ts';
import { readNodeData } from '../../../graph/node-data/index.ts';
import { createNodeNames } from '../../../graph/node-names.ts';
import { parseSelection } from '../../../simulator/model/faults/selection.ts';
import { nameWithoutGraph } from '../../../simulator/networks/nodes-graph.ts';
import {
  findFileOrderGraphs,
  type PlannedSimulation,
  type Planning,
  summarizeReadGraphs,
} from '../../../simulator/plan/index.ts';
import { planResources } from '../../../simulator/plan/plan-resources.ts';
import { reportSkippedCode } from '../../../simulator/plugins/index.ts';
import type { Problem } from '../../../simulator/requests/expand.ts';
import {
  isYaml,
  parseRequest,
  plainSimulation,
  type Request,
  type Resources,
  readResources,
  readTables,
  startWithValues,
} from '../../../simulator/requests/index.ts';
import { listTableFiles } from '../../../simulator/requests/read-tables.ts';
import { cachedEigenvector } from '../../../simulator/run/measures.ts';
import { codeFolders } from '../flags/code-folders.ts';
import { listFlag } from '../flags/flags.ts';
import { openCustomCode } from '../flags/named-code.ts';
import type { RunFlags } from '../flags/run-flags.ts';
import { toSettings } from '../flags/setting-flags.ts';
import { COMMAND_LINE, spellFor } from '../flags/spelling.ts';
import { FLAG_FILES, notice, printRead } from '../terminal/print.ts';
import { checkExecutables } from './executables.ts';
import { checkLivePlans } from './live.ts';

/**
 * Plans the Simulation resources in the given files. If the files contain only graphs, the flags define one simulation,
 * which runs on all those graphs. If flags have several values, each combination of values becomes a separate
 * simulation.
 *
 * @throws GossipError `input` if a simulation cannot run
 */
export async function planFromFlags(
  paths: readonly string[],
  flags: RunFlags,
): Promise<readonly PlannedSimulation[]> {
  return (await openPlanner(paths, flags))({});
}

/**
 * Reads the files once, and returns a function that plans as `planFromFlags` does, with further settings in the place
 * of flags. Only its first call prints what was read, and no warning is printed twice.
 *
 * @param hasClocks whether the nodes will take their own turns, so that the file's order does not matter
 */
export async function openPlanner(
  paths: readonly string[],
  flags: RunFlags,
  hasClocks = false,
): Promise<(further: Settings) => Promise<readonly PlannedSimulation[]>> {
  const { complete, implied } = await loadNodeData(flags);
  const parse = (graphs: readonly GraphSource[], further?: Settings) =>
    parseRequest({
      ...toSettings(flags),
      ...further,
      ...implied,
      name: flags.name,
      clock: parseClocks(flags, graphs),
      source: parseSources(flags, graphs),
    });
  // Report invalid values before reading the graphs, which may be large.
  const tableFiles = [
    ...listTableFiles(parse([])),
    flags.communities ?? [],
    flags.values ?? [],
  ].flat();
  if (paths.length === 0 && (flags.nodes ?? flags.nodeTable) === undefined) {
    throw inputError(
      `no graphs were given: pass files or folders, such as ${locateProgramFile('examples/karate.yaml')}, or a number of nodes, such as --nodes 200`,
    );
  }
  const strategies = openCustomCode(flags);
  const skipped = reportSkippedCode(codeFolders(flags));
  const resources = await readResources(paths.map(resolveExample), pickReading(flags), tableFiles);
  const warn = withoutRepeats(notice);
  let tables: Awaited<ReturnType<typeof readTables>> | undefined;
  let isFirst = true;
  return async (further) => {
    let planning: Planning | undefined;
    try {
      const request = parse(resources.graphs, further);
      const given = withSimulation(resources, request, paths);
      tables ??= await readTables(request, FLAG_FILES);
      planning = await planResources({
        resources: given,
        request,
        ...tables,
        strategies,
        complete,
        baseline: flags.baseline,
        eigenvector: cachedEigenvector,
      });
    } finally {
      const plans = planning?.planned.map(({ plan }) => plan) ?? [];
      const inFileOrder = hasClocks ? [] : findFileOrderGraphs(plans, flags.explain);
      if (isFirst) printRead(summarizeReadGraphs(resources.graphs, plans, inFileOrder));
      isFirst = false;
      for (const warning of [...resources.warnings, ...(planning?.warnings ?? [])]) warn(warning);
    }
    const planned = checkPlanning(planning, flags);
    // An error about an unknown name has explained its file already.
    for (const text of skipped) warn(text);
    return planned;
  };
}

/** The web UI and the manual name examples as they are in a clone. Elsewhere, those that come with Gossip stand in. */
function resolveExample(path: string): string {
  if (!/^examples(\/\w[\w-]*)+\.\w+$/.test(path) || existsSync(path)) return path;
  const shipped = locateProgramFile(path);
  if (!existsSync(shipped)) return path;
  notice(`${path} is not in this folder, so Gossip reads its own example ${shipped}`);
  return shipped;
}

/** Throws the problems of a planning, and otherwise returns its simulations with their warnings spelled. */
function checkPlanning({ planned, problems }: Planning, flags: RunFlags): PlannedSimulation[] {
  if (problems.length > 0) throw joinErrors(problems.map((problem) => toError(problem, flags)));
  const plans = planned.map(({ plan }) => plan);
  checkExecutables(plans, flags);
  checkLivePlans(plans, flags);
  return planned.map((row) => {
    const warnings = row.plan.warnings.map((text) => render(text, spellFor(row.simulation, flags)));
    return { ...row, plan: { ...row.plan, warnings } };
  });
}

/** Spells a problem for the user, and says which Simulation of a file has it. */
function toError({ error, simulation }: Problem, flags: RunFlags): GossipError {
  const place = error.place ?? (typeof simulation?.place === 'object' ? simulation.place : null);
  return spellError(copyError(error, { place }), spellFor(simulation, flags));
}

/** If the files have no Simulation, adds one that runs on all graphs. */
function withSimulation(
  resources: Resources,
  request: Request,
  paths: readonly string[],
): Resources {
  const { graphs, simulations } = resources;
  if (request.name !== undefined && simulations.length > 1) {
    throw inputError(
      `--name can only name a single simulation, but the files define ${simulations.length} Simulations with their own names`,
    );
  }
  if (simulations.length > 0) return resources;
  if (paths.length > 0 && graphs.length === 0) {
    throw inputError(
      `there is no graph in ${paths.join(', ').slice(0, 200)}: pass a graph file, such as ${locateProgramFile('examples/karate.yaml')}`,
    );
  }
  const name = paths.length > 0 ? nameFromPath(paths[0]) : nameWithoutGraph(request.lists);
  return { ...resources, simulations: [plainSimulation(name, COMMAND_LINE)] };
}

function nameFromPath(path: string): string {
  const nameFrom = isYaml(path) || statSync(path).isDirectory() ? nameFromFile : nameFromGraphFile;
  return nameFrom(basename(resolve(path)));
}

/** Parses the values of --clock. Commas separate values, unless the whole string is the name of a node attribute. */
function parseClocks({ clock }: RunFlags, graphs: readonly GraphSource[]) {
  if (typeof clock !== 'string') return clock;
  const isName = graphs.some((graph) => graph.numericAttributes?.has(clock));
  return (isName ? [clock] : listFlag(clock)).map((rate) => ({ rate: rate === '1' ? 1 : rate }));
}

/**
 * Parses the value of --source. If it is a list of node selections, such as class=home,class=office, each selection
 * gets its own simulation. Any other list is taken as the names of the source nodes of one simulation.
 */
function parseSources({ source }: RunFlags, graphs: readonly GraphSource[]) {
  const items = typeof source === 'string' ? listFlag(source) : [];
  if (items.length < 2 || !items.every(parseSelection)) return source;
  const isName = (name: string) =>
    graphs.some((graph) => createNodeNames(graph).find(name).length > 0);
  return [`${source}`, ...items].some(isName) ? source : items;
}

/** The keywords of --communities. Any other value names a file or an attribute. */
export const COMMUNITY_KEYWORDS: readonly string[] = ['louvain', 'planted'];

const CHOICES = {
  communities:
    '"louvain", "planted", or the name of a file or node attribute that gives the community of each node; a comma-separated list may contain only "louvain" and "planted"',
  values: 'the name of a table file or node attribute that gives the start value of each node',
};

/**
 * Reads the files that --communities and --values name.
 *
 * @returns an object with two fields. `complete` is a function that adds the communities and start values to a graph.
 * `implied` holds the values of --communities and --start that make the simulation use this data.
 * @throws GossipError `input` if a file is invalid, or if --start would not use the values
 */
async function loadNodeData({ communities: which, values, start }: RunFlags) {
  const words = which === undefined ? undefined : listFlag(which);
  const communities = words?.every((word) => COMMUNITY_KEYWORDS.includes(word)) ? undefined : which;
  const implied = {
    communities: communities === undefined ? words : 'planted',
    ...(values !== undefined && { start: startWithValues(start) }),
  };
  const complete = await readNodeData(
    { communities, values },
    {
      pathOf: (text) => text,
      missing: (kind, text) => `--${kind} ${text}: there is no such file; use ${CHOICES[kind]}`,
      notice,
    },
  );
  return { complete, implied };
}
