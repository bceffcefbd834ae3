/** The schema of a Simulation resource. It has its own module, so that simulating in a browser does not load it. */
import * as z from 'zod';
import { fieldError } from '../../base/errors/index.ts';
import { withRules } from '../../base/schema/index.ts';
import { convertNodeTable } from '../../graph/node-data/node-records.ts';
import {
  formatSettingHelp,
  LIVE_REPETITIONS,
  SETTINGS,
  type SimulationSpec,
  simulationSpec,
} from '../model/settings.ts';
import { resourceRegionsSpec } from '../model/time/regions.ts';
import { type DeploymentSpec, deploymentRules, deploymentSpec } from './deployment.ts';

/**
 * The equivalent of `hasLabels` in CEL, the expression language of Kubernetes validation rules. It needs `has()`
 * because the cluster does not fill in defaults.
 */
const HAS_LABELS = '(has(self.graphSelector) && size(self.graphSelector.matchLabels) > 0)';

function hasLabels({ graphSelector }: Pick<SimulationSpec, 'graphSelector'>): boolean {
  return Object.keys(graphSelector.matchLabels).length > 0;
}

/**
 * The schema of `repetitions`, without a default. The default depends on `live`, so `splitResourceSpec` fills it in.
 */
const repetitions = SETTINGS.repetitions.schema
  .unwrap()
  .optional()
  .describe(`${SETTINGS.repetitions.help} (default: 1; ${LIVE_REPETITIONS} if live)`);

/** The schema of `redraw`, without a default. Planning chooses it, once it knows whether anything is drawn. */
const redraw = SETTINGS.redraw.schema
  .unwrap()
  .optional()
  .describe(`${SETTINGS.redraw.help} (default: run)`);

/**
 * Maximum length of a node table in a Simulation resource, in characters. This limit is lower than for other node
 * tables, because the spec must fit into a pod's environment variable, which is limited to 128 KiB.
 */
const MAX_NODE_TABLE_LENGTH = 32_000;
const nodeTable = z
  .string()
  .min(1)
  .max(
    MAX_NODE_TABLE_LENGTH,
    `a node table in a Simulation resource is limited to ${MAX_NODE_TABLE_LENGTH} characters: use the "count" column to describe many nodes in one row, or put the attributes into nodeAttributes of a Graph resource`,
  )
  .optional()
  .describe(
    'a table with attributes of the nodes, as CSV with a header, or as JSON. If the field nodes is set, each row describes one node, or a group of nodes if the row has a value in the column count',
  );
const regions = resourceRegionsSpec.optional().describe(formatSettingHelp(SETTINGS.regions));

/** A Simulation resource (gossip.io/v1). Its metadata can have further fields that Kubernetes writes. */
export const simulationResource = z.strictObject({
  apiVersion: z.literal('gossip.io/v1'),
  kind: z.literal('Simulation'),
  metadata: z.looseObject({ name: z.string() }),
  spec: withRules(
    z.strictObject({
      ...simulationSpec.shape,
      repetitions,
      redraw,
      regions,
      nodeTable,
      ...deploymentSpec.shape,
    }),
    [
      {
        field: 'graphSelector.matchLabels',
        message:
          'it must have at least one label, such as name or series, unless the spec sets the field nodes',
        holds: (spec) => spec.nodes !== undefined || hasLabels(spec),
        cel: `has(self.nodes) || ${HAS_LABELS}`,
      },
      {
        field: 'nodes',
        message: 'it cannot be combined with graphSelector: remove one of them',
        holds: (spec) => spec.nodes === undefined || !hasLabels(spec),
        cel: `!has(self.nodes) || !${HAS_LABELS}`,
      },
      ...deploymentRules,
    ],
  ),
  /** The status that a cluster wrote. It is ignored, so that Simulations can be copied from a cluster. */
  status: z.unknown().optional(),
});

/**
 * Splits the spec of a Simulation resource into the simulation's own settings and the settings for deploying it on a
 * cluster.
 *
 * @throws GossipError `input` if a node table in JSON cannot be converted to CSV
 */
export function splitResourceSpec(spec: z.infer<typeof simulationResource>['spec']): {
  spec: SimulationSpec;
  deployment: DeploymentSpec;
  hasDefaultRedraw?: true;
} {
  const isDeployment = ([field]: [string, unknown]) => Object.hasOwn(deploymentSpec.shape, field);
  const { repetitions = spec.live ? LIVE_REPETITIONS : 1 } = spec;
  // Records with different fields can be longer as CSV than as JSON.
  const table = nodeTable.safeParse(spec.nodeTable && convertNodeTable(spec.nodeTable));
  if (!table.success) throw fieldError('nodeTable', table.error.issues[0].message);
  const entries = Object.entries({
    ...spec,
    repetitions,
    redraw: spec.redraw ?? 'graph',
    ...(table.data && { nodeTable: table.data }),
  });
  return {
    spec: Object.fromEntries(entries.filter((entry) => !isDeployment(entry))) as SimulationSpec,
    deployment: Object.fromEntries(entries.filter(isDeployment)),
    ...(spec.redraw === undefined && { hasDefaultRedraw: true }),
  };
}
