/** Plans the simulations of a request with its `settings`, as `gossip run` plans files with its flags. */
import * as z from 'zod';
import { inputError, quoted } from '../../../../base/errors/index.ts';
import { nameProblem } from '../../../../graph/formats/index.ts';
import type { FileContext } from '../../../../graph/formats/tables/table-file.ts';
import { readNodeTables } from '../../../../graph/node-data/read-node-table.ts';
import { faultSpec } from '../../../../model/faults/fault-spec.ts';
import { SETTINGS, simulationSpec } from '../../../../model/settings.ts';
import { readLatencyTables } from '../../../../simulation/networks/latency/read-table.ts';
import { nameWithoutGraph } from '../../../../simulation/networks/nodes-graph.ts';
import {
  type CombinationRequest,
  countCombinations,
  planCombinations,
  splitListable,
} from '../../../../simulation/plan/combinations.ts';
import type { Planning } from '../../../../simulation/plan/index.ts';
import { plainSimulation } from '../../../../simulation/requests/index.ts';

/** Stands for the file in a problem with StartSimulationsRequest.settings. */
const PLACE = 'settings';
/** The maximum number of combinations of listed values. Each can generate a graph before any limit is checked. */
const MAX_COMBINATIONS = 256;

const FIELDS = [
  ...Object.keys(SETTINGS),
  ...Object.keys(faultSpec.shape).map((kind) => `faults.${kind}`),
];
const { roundTrip, latencyUnit, latencyColumn, parameters } = simulationSpec.shape;
/** The settings that are used before the planner validates them. */
const settingsSpec = z.looseObject({
  name: z.string().optional(),
  algorithm: z.array(z.string()).min(1).max(MAX_COMBINATIONS).optional(),
  parameters,
  roundTrip,
  latencyUnit,
  latencyColumn,
});

/**
 * Plans resources with the settings of a request. Without a Simulation, the settings define one on all graphs.
 *
 * @param text the settings as JSON, or an empty string
 * @param files the uploaded tables that the settings can name
 * @throws GossipError `input` if the settings or a table are invalid, or if there is nothing to run
 */
export async function planWithSettings(
  text: string,
  request: Pick<CombinationRequest, 'resources' | 'strategies' | 'maxBytes'>,
  files: FileContext,
): Promise<Planning> {
  const { name, algorithm, parameters, ...given } = parseSettings(text);
  const { graphs, simulations } = request.resources;
  const { values, fields } = splitListable(given);
  if (countCombinations(values) > MAX_COMBINATIONS) {
    throw inputError(
      `the listed values have ${countCombinations(values)} combinations: at most ${MAX_COMBINATIONS} are accepted at once; for more, use the command gossip run`,
    );
  }
  const isDefined = simulations.length > 0;
  const defaultName =
    graphs[0]?.name ?? nameWithoutGraph([values.nodes ?? values.nodeTable ?? []].flat());
  if (!isDefined && text === '')
    throw inputError('these files contain no Simulation resource, so there is nothing to run');
  return planCombinations({
    ...request,
    resources: {
      graphs,
      simulations: isDefined ? simulations : [plainSimulation(defaultName, PLACE)],
    },
    tables: await readLatencyTables(given.latency, given, files),
    nodeTables: await readNodeTables(given.nodeTable, files),
    values,
    groups: [
      {
        name,
        algorithms: algorithm ?? (isDefined ? undefined : ['default']),
        fields,
        parameters,
        written: (field) => `spec.${field}`,
        place: PLACE,
      },
    ],
  });
}

function parseSettings(text: string): z.infer<typeof settingsSpec> {
  let parsed: unknown;
  try {
    parsed = JSON.parse(text || '{}');
  } catch (cause) {
    throw inputError('it must be a JSON object, such as {"protocol": "flood"}', {
      place: PLACE,
      cause,
    });
  }
  const { data, error } = settingsSpec.safeParse(parsed);
  if (data === undefined) {
    const [{ path, message }] = error.issues;
    throw inputError(message, { place: PLACE, field: ['spec', ...path].join('.') });
  }
  const unknown = Object.keys(data).find((field) => field !== 'name' && !FIELDS.includes(field));
  if (unknown !== undefined)
    throw inputError(`${quoted(unknown)} is not a setting of a Simulation`, { place: PLACE });
  const problem = data.name === undefined ? null : nameProblem(data.name);
  if (problem === null) return data;
  const field = 'metadata.name';
  throw inputError(`the name ${problem}`, { place: { file: PLACE, field }, field });
}
