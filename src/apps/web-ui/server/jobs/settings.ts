/** Plans the simulations of a request with its `settings`, as `gossip run` plans files with its flags. */
import { inputError } from '../../../../base/errors/index.ts';
import { isRecord, type Settings } from '../../../../base/schema/record.ts';
import type { FileContext } from '../../../../graph/formats/tables/table-file.ts';
import { countCombinations, nestPaths } from '../../../../simulator/model/notation/lists.ts';
import { nameWithoutGraph } from '../../../../simulator/networks/nodes-graph.ts';
import { type PlanInput, type Planning, planResources } from '../../../../simulator/plan/index.ts';
import { resolveGroups } from '../../../../simulator/requests/algorithm-lists.ts';
import { parseRequest, plainSimulation, readTables } from '../../../../simulator/requests/index.ts';
import { cachedEigenvector } from '../../../../simulator/run/measures.ts';

/** Stands for the file in a problem with StartSimulationsRequest.settings. */
export const SETTINGS_PLACE = 'settings';
/** The maximum number of combinations of listed values. Each can generate a graph before any limit is checked. */
const MAX_COMBINATIONS = 256;

/**
 * Plans resources with the settings of a request. Without a Simulation, the settings define one on all graphs.
 *
 * @param text the settings as JSON, or an empty string
 * @param files the uploaded tables that the settings can name
 * @throws GossipError `input` if the settings or a table are invalid, or if there is nothing to run
 */
export async function planWithSettings(
  text: string,
  input: Pick<PlanInput, 'resources' | 'strategies' | 'maxBytes'>,
  files: FileContext,
): Promise<Planning> {
  const given = parseSettings(text);
  // Each item can have ranges of its own, which parsing expands.
  rejectTooMany([given.algorithm].flat().length);
  const request = parseRequest(given, { locate: () => ({ file: SETTINGS_PLACE }) });
  const groups = resolveGroups(request.groups, input.strategies);
  const algorithms = groups.flatMap((group) => group.algorithms ?? []).length;
  rejectTooMany(Math.max(countCombinations(request.lists), algorithms));
  const { graphs, simulations } = input.resources;
  if (simulations.length === 0 && text === '')
    throw inputError('these files contain no Simulation resource, so there is nothing to run');
  const plain = plainSimulation(graphs[0]?.name ?? nameWithoutGraph(request.lists), SETTINGS_PLACE);
  return planResources({
    ...input,
    ...(await readTables(request, files)),
    resources: { graphs, simulations: simulations.length > 0 ? simulations : [plain] },
    request,
    eigenvector: cachedEigenvector,
  });
}

function rejectTooMany(count: number): void {
  if (count <= MAX_COMBINATIONS) return;
  throw inputError(
    `the listed values have ${count} combinations: at most ${MAX_COMBINATIONS} are accepted at once; for more, use the command gossip run`,
  );
}

/** Parses the JSON, in which each fault may have its own field, such as "faults.loss". */
export function parseSettings(text: string): Settings {
  const place = SETTINGS_PLACE;
  const expected = 'it must be a JSON object, such as {"protocol": "flood"}';
  let parsed: unknown;
  try {
    parsed = JSON.parse(text || '{}');
  } catch (cause) {
    throw inputError(expected, { place, cause });
  }
  if (!isRecord(parsed)) throw inputError(expected, { place, field: 'spec' });
  const { faults = [], others = [] } = Object.groupBy(Object.entries(parsed), ([path]) =>
    /^faults\.\w+$/.test(path) ? 'faults' : 'others',
  );
  if (faults.length > 0 && 'faults' in parsed) {
    throw inputError(
      `faults and ${faults[0][0]} are both given: put all faults into "faults", or give each fault its own field`,
      { field: 'spec.faults' },
    );
  }
  return { ...Object.fromEntries(others), ...nestPaths(Object.fromEntries(faults)) };
}
