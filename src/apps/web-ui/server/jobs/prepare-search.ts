/** Reads and validates a request for a search, as `gossip best` does before its first trial. */
import {
  chooseSample,
  completeConditions,
  requireOnePlan,
} from '../../../../analysis/best/conditions.ts';
import {
  GossipError,
  inputError,
  joinErrors,
  type Message,
  render,
} from '../../../../base/errors/index.ts';
import type { Settings } from '../../../../base/schema/record.ts';
import type { GraphSource } from '../../../../graph/index.ts';
import type { Strategies } from '../../../../simulator/model/strategies.ts';
import { type PlannedSimulation, summarizeReadGraphs } from '../../../../simulator/plan/index.ts';
import { openProtocols, openStrategies } from '../../../../simulator/plugins/index.ts';
import { openInMemory } from '../../../../simulator/requests/index.ts';
import { draftSearch, type SearchDraft } from '../../../cli/best/search-record.ts';
import { spellLabel } from '../../web/labels.ts';
import {
  MAX_UNPACKED_BYTES,
  type Preparation,
  type PreparedGraph,
  type PrepareRequest,
  readRequest,
  toSharedSource,
} from './prepare.ts';
import { toProblems } from './problems.ts';
import { parseSettings, planWithSettings } from './settings.ts';

/** A validated search. */
export interface PreparedSearch {
  readonly draft: SearchDraft;
  /** The settings, including the seed and the defaults that the search chose. */
  readonly conditions: Settings;
  /** The graph as it was read. Empty if the setting `nodes` generates it. */
  readonly sources: readonly GraphSource[];
  /** The graph as it is simulated. */
  readonly graph: PreparedGraph;
}

/** A search that can start, or its problems. */
export type SearchPreparation = Preparation<{ readonly search: PreparedSearch }>;

/** Prepares a search. It plans only `default`, because planning the other candidates already measures the graph. */
export async function prepareSearch(request: PrepareRequest): Promise<SearchPreparation> {
  try {
    const { resources, uploaded, warnings } = await readRequest(request);
    if (resources.simulations.length > 0)
      throw inputError(
        `the Simulation ${resources.simulations[0].name} sets its own algorithm: search with a file that has only a graph`,
      );
    const strategies = openStrategies(request.strategies, openProtocols(request.protocols));
    const given = parseSettings(request.settings ?? '');
    const conditions = { ...given, ...(await completeConditions(given, strategies)) };
    const notices = [...warnings];
    const sources = resources.graphs.map(toSharedSource);
    const planned = await planConditions(conditions, sources, strategies, notices);
    const plan = requireOnePlan(planned.map(({ plan }) => plan));
    const sample = chooseSample(plan);
    const [{ source, connection, sha256 }] = plan.graphs;
    const spell = (text: Message) => render(text, spellLabel);
    const flags = { ...request.files[0]?.reading, name: given.name as string | undefined, sample };
    const asCommand = { paths: listPaths(request), conditions, flags };
    return {
      search: {
        draft: draftSearch(asCommand, plan, strategies.names()),
        conditions,
        sources,
        graph: { source: toSharedSource(source), connection, sha256 },
      },
      warnings: [...new Set([...notices, ...plan.warnings].map(spell))],
      read: summarizeReadGraphs(uploaded, [plan]).map(spell),
    };
  } catch (error) {
    if (!(error instanceof GossipError)) throw error;
    return { problems: toProblems(error) };
  }
}

/**
 * Plans simulations with these settings on the graph of a search, and appends the planner's warnings to `warnings`.
 *
 * @throws GossipError `input` with all problems
 */
export async function planConditions(
  settings: Settings,
  graphs: readonly GraphSource[],
  strategies: Strategies,
  warnings: Message[],
): Promise<readonly PlannedSimulation[]> {
  const planning = await planWithSettings(
    JSON.stringify(settings),
    { resources: { graphs, simulations: [] }, strategies, maxBytes: MAX_UNPACKED_BYTES },
    {
      pathOf: (name) => name,
      // A search has no uploaded tables.
      open: openInMemory([], MAX_UNPACKED_BYTES),
      onRead() {},
      warn: (text) => warnings.push(text),
    },
  );
  if (planning.problems.length > 0) throw joinErrors(planning.problems.map(({ error }) => error));
  warnings.push(...planning.warnings);
  return planning.planned;
}

/** Names the files of a request as the form's command lines do. */
function listPaths({ files, examples, graphs }: PrepareRequest): string[] {
  return [
    ...files.map(({ name }) => name),
    ...examples.map((name) => `examples/${name}.yaml`),
    ...graphs.map(({ name }) => `${name}.yaml`),
  ];
}
