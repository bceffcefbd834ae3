import { z } from 'zod';
import type { Place } from '../../base/errors/index.ts';
import { mapOf, withRules } from '../../base/schema/index.ts';
import { NODE_ORDERS } from '../../graph/index.ts';
import { AGGREGATES, MOST_PARTNERS, SCHEDULES } from '../../model/index.ts';
import { type DeploymentSpec, deploymentRules, deploymentSpec } from './deployment.ts';
import { faultSpec, untilSpec } from './model/fault-spec.ts';

const longestList = 1000;
const longestText = 1000;
/** Maximum length of a label's key: a prefix, a slash and a name. */
const longestKey = 317;
const mostLabels = 100;
const mostParameters = 100;
const mostProperties = 1000;
const mostRepetitions = 1_000_000;
const text = z.string().max(longestText);
const numbers = (item: z.ZodType<number>) => z.array(item).min(1).max(longestList);

/** The largest seed. JavaScript numbers represent all integers up to it exactly. */
export const MAXIMUM_SEED = Number.MAX_SAFE_INTEGER;

/** The spec of a Simulation (gossip.io/v1), as in YAML files. The flags of `gossip run` set the same fields. */
export const simulationSpec = z.strictObject({
  graphSelector: z
    .strictObject({
      matchLabels: mapOf(longestKey, text, mostLabels).describe(
        'the labels that a Graph must have',
      ),
    })
    .describe(
      'which Graphs to play on: name: X selects the Graph X, series: X every Graph with this label',
    ),
  algorithm: text
    .default('default')
    .describe("the strategy that chooses a node's partner; gossip strategies lists them"),
  repetitions: z
    .int()
    .min(1)
    .max(mostRepetitions)
    .default(1)
    .describe('number of runs per graph and combination of parameters'),
  randomInitialization: z
    .boolean()
    .optional()
    .describe('draw start values from 0 to 100 (default: true if the graph has no valueList)'),
  visualize: z
    .boolean()
    .default(false)
    .describe('write pictures of each run: every round as GEXF, all rounds as GIF and PNG'),
  factor: numbers(z.number().gt(0))
    .optional()
    .describe(
      'weight of the neighbors that favor selects; other neighbors have weight 1; multiple values define a sweep (default: [1.5])',
    ),
  priorPartnerFactor: numbers(z.number().min(0).max(1))
    .optional()
    .describe(
      'with memory, the factor that the weight of a previous partner is multiplied by; multiple values define a sweep (default: [0.5])',
    ),
  weightingParamA: numbers(z.number().min(0).max(1))
    .optional()
    .describe(
      'for strategies that mix weights, the share of the community weights beside the measure; multiple values define a sweep (default: [0.5])',
    ),
  favor: z
    .enum(['inside', 'outside'])
    .optional()
    .describe(
      "the neighbors that factor applies to: inside or outside the node's community (default: inside)",
    ),
  parameters: mapOf(
    longestText,
    z.union([
      z.number(),
      text,
      z
        .array(z.union([z.number(), text]))
        .min(1)
        .max(longestList),
    ]),
    mostParameters,
  )
    .default({})
    .describe('parameters of a custom strategy, by name: a value, or a list of values to sweep'),
  aggregate: z
    .enum(AGGREGATES as [string, ...string[]])
    .default('minimum')
    .describe('how the two nodes of an exchange combine their values'),
  protocol: text
    .optional()
    .describe(
      'what two nodes tell each other (default: push-pull); gossip protocols lists all protocols',
    ),
  fanOut: z
    .int()
    .min(1)
    .max(MOST_PARTNERS)
    .optional()
    .describe('number of partners that a node chooses per turn (default: 1)'),
  interest: z
    .strictObject({
      after: z
        .enum(['feedback', 'blind'])
        .default('feedback')
        .describe(
          'exchanges that count: those with a node that knew the rumor (feedback), or all (blind)',
        ),
      by: z
        .enum(['counter', 'coin'])
        .default('counter')
        .describe('lose interest after k such exchanges, or with probability 1 / k after each'),
      k: z.int().min(1).max(1_000_000).default(1).describe('see by'),
    })
    .optional()
    .describe('when nodes that spread a rumor lose interest in it (default: never)'),
  tolerance: z
    .number()
    .gt(0)
    .lt(1)
    .default(0.001)
    .describe(
      'with aggregate: mean, a run has converged when max - min has fallen to this share of its start',
    ),
  schedule: z
    .enum(SCHEDULES as [string, ...string[]])
    .default('ascending')
    .describe('the order in which nodes start their exchanges in a round'),
  orderNodes: z
    .enum(NODE_ORDERS)
    .optional()
    .describe(
      'the order of nodes with text labels: as in the file, or sorted by name (default: file)',
    ),
  start: z
    .enum(['values', 'numbers', 'random', 'source'])
    .optional()
    .describe(
      "start values: the graph's valueList (values), the nodes' numbers, random ones, or one informed node (source)",
    ),
  source: z
    .union([z.int().min(0), text])
    .optional()
    .describe(
      'with start: source, the informed node: its id, random or max-degree (default: random)',
    ),
  sources: z
    .int()
    .min(1)
    .optional()
    .describe('with start: source, the number of informed nodes, all random (default: 1)'),
  clock: z
    .strictObject({
      rate: z
        .union([z.literal(1), text], 'it must be 1, degree, or the name of a node attribute')
        .describe(
          "mean number of turns per round of each node: 1, degree, or the name of a numeric node attribute in the graph's file",
        ),
    })
    .optional()
    .describe('with schedule: asynchronous, the clocks of the nodes (default: all have rate 1)'),
  faults: faultSpec.optional().describe('simulated faults (default: none)'),
  until: untilSpec
    .optional()
    .describe('when a run ends (default: when all nodes that are up agree)'),
  redraw: z
    .enum(['graph', 'run'])
    .default('graph')
    .describe('draw start values once per graph, or anew for each run'),
  communities: z
    .enum(['louvain', 'planted'], 'it must be louvain or planted')
    .optional()
    .describe("louvain finds the communities, planted uses the graph's own (default: louvain)"),
  seed: z
    .int()
    .min(0)
    .max(MAXIMUM_SEED)
    .optional()
    .describe('seed of all random numbers (default: a random seed, which the results record)'),
  maxRounds: z
    .int()
    .min(1)
    .max(1_000_000_000)
    .optional()
    .describe('stop a run after this many rounds, even if it has not converged (default: 10,000)'),
  measureDecimals: z
    .int()
    .min(1)
    .max(15)
    .optional()
    .describe(
      'decimals that measures are rounded to (default: 4 up to 1,000 nodes, full precision above)',
    ),
  simulationProperties: mapOf(longestText, text, mostProperties)
    .default({})
    .describe('further properties of the simulation, copied into its results'),
});

/** The parsed spec of a Simulation. Defaults are filled in unless they depend on the graph. */
export type SimulationSpec = z.infer<typeof simulationSpec>;

/** A Simulation resource (gossip.io/v1). Its metadata can have further fields that Kubernetes writes. */
export const simulationResource = z.strictObject({
  apiVersion: z.literal('gossip.io/v1'),
  kind: z.literal('Simulation'),
  metadata: z.looseObject({ name: z.string() }),
  spec: withRules(z.strictObject({ ...simulationSpec.shape, ...deploymentSpec.shape }), [
    {
      field: 'graphSelector.matchLabels',
      message: 'it must have a label, such as name or series',
      holds: ({ graphSelector }) => Object.keys(graphSelector.matchLabels).length > 0,
      cel: 'size(self.graphSelector.matchLabels) > 0',
    },
    ...deploymentRules,
  ]),
  /** The status that a cluster wrote. It is ignored, so that Simulations can be copied from a cluster. */
  status: z.unknown().optional(),
});

/** Splits the spec of a Simulation resource into the simulation, and the settings for a cluster. */
export function partsOf(spec: z.infer<typeof simulationResource>['spec']): {
  spec: SimulationSpec;
  deployment: DeploymentSpec;
} {
  const isDeployment = ([field]: [string, unknown]) => Object.hasOwn(deploymentSpec.shape, field);
  const entries = Object.entries(spec);
  return {
    spec: Object.fromEntries(entries.filter((entry) => !isDeployment(entry))) as SimulationSpec,
    deployment: Object.fromEntries(entries.filter(isDeployment)),
  };
}

/** A Simulation that was read from a file, or made from flags. */
export interface SimulationSource {
  readonly name: string;
  readonly spec: SimulationSpec;
  /** The settings for a cluster; absent for the defaults. */
  readonly deployment?: DeploymentSpec;
  /** The labels of its resource, not validated. Only a cluster reads them. */
  readonly labels?: unknown;
  /** The origin of the spec for messages: a place in a file, or a text such as "the command line". */
  readonly place: Place | string;
}

const DEFAULT_REPETITIONS = 30;

/** Returns a Simulation of all graphs with the defaults of the command line; `place` names it in messages. */
export function plainSimulation(name: string, place: string): SimulationSource {
  const spec = simulationSpec.parse({
    graphSelector: { matchLabels: {} },
    repetitions: DEFAULT_REPETITIONS,
  });
  return { name, place, spec };
}
