import * as z from 'zod';
import { SETTINGS } from '../../simulator/model/settings.ts';
import { DEPLOYMENTS, type DeploymentSpec } from '../../simulator/requests/deployment.ts';
import { MAXIMUM_SEED } from '../../simulator/requests/index.ts';

const MAX_NAME_LENGTH = 253;
const MAX_MESSAGE_LENGTH = 32_768;
const MAX_GRAPHS = 10_000;
const MAX_PULL_SECRETS = 1000;
const count = z.int().min(0);
const time = z.iso.datetime({ offset: true });
const name = z.string().max(MAX_NAME_LENGTH);
const line = z.string().max(2000);
const part = {
  done: count.describe('number finished'),
  total: count.describe('total number'),
};

/**
 * The `observedGeneration` of a Simulation that no operator has seen yet. The CRD declares this value as a default so
 * that a new Simulation always has a status. Tools that use the kstatus library, such as Flux, would consider a
 * Simulation without a status to be ready.
 */
export const UNSEEN = -1;

/** The states of a Simulation. */
const STATES = [
  'Refused',
  'Queued',
  'Starting',
  'Running',
  'Suspended',
  'Complete',
  'Failed',
] as const;

/** A condition, with the fields of metav1.Condition. */
const condition = z.strictObject({
  type: z
    .enum(['Accepted', 'Running', 'Complete', 'Failed', 'Ready', 'Reconciling', 'Stalled'])
    .describe('type of the condition'),
  status: z.enum(['True', 'False', 'Unknown']).describe('whether the condition holds'),
  observedGeneration: count
    .optional()
    .describe('generation of the spec that the condition was set for'),
  lastTransitionTime: time.describe('when the status of the condition last changed'),
  reason: z
    .string()
    .min(1)
    .max(1024)
    .regex(/^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$/)
    .describe('reason for the status, as one word'),
  message: z.string().max(MAX_MESSAGE_LENGTH).describe('human-readable explanation'),
});

/** The status of a Simulation, as the operator writes it. */
export const simulationStatus = z.strictObject({
  state: z.enum(STATES).optional().describe('current state of the Simulation'),
  progress: line.optional().describe('the progress in one line, or what the Simulation waits for'),
  conditions: z
    .array(condition)
    .max(10)
    .optional()
    .describe('conditions of the Simulation, with reasons')
    .meta({ 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': ['type'] }),
  observedGeneration: z
    .int()
    .min(UNSEEN)
    .optional()
    .describe(
      'generation of the spec that this status describes; -1 if no operator has seen the Simulation',
    ),
  deployment: z
    .enum(DEPLOYMENTS)
    .optional()
    .describe('kind of pods: taken from the spec, or chosen when the Simulation was accepted'),
  seed: z
    .int()
    .min(0)
    .max(MAXIMUM_SEED)
    .optional()
    .describe(
      'seed of the runs: taken from the spec, or chosen at random if the spec sets no seed',
    ),
  redraw: SETTINGS.redraw.schema
    .unwrap()
    .optional()
    .describe(
      'whether what is random is drawn for each run: taken from the spec, or the default when the Simulation was accepted',
    ),
  measurement: SETTINGS.measurement.schema
    .optional()
    .describe(
      'for live runs, the name of the measurement; if the spec gives no name, one is generated for this resource',
    ),
  startTime: time.optional().describe('when the Simulation was accepted'),
  completionTime: time.optional().describe('when the Simulation completed or failed'),
  graphs: z.strictObject(part).optional().describe('number of finished graphs'),
  runs: z.strictObject(part).optional().describe('number of finished runs, on all graphs'),
  skippedGraphs: count
    .optional()
    .describe(
      'number of graphs whose runs were all stored already, so that nothing ran on their hosts or node services',
    ),
  lateRuns: count
    .optional()
    .describe(
      'for a completed live Simulation, the number of runs whose hosts could not keep up with real time',
    ),
  hosts: z
    .strictObject({ ready: count.describe('number ready'), total: part.total })
    .optional()
    .describe('number of ready pods with hosts, node services or workers of the current graph'),
  kept: z
    .strictObject({
      until: time.describe('when the node services are removed'),
      commands: z
        .string()
        .max(MAX_MESSAGE_LENGTH)
        .describe('shell commands that reach them with grpcurl and the web UI'),
    })
    .optional()
    .describe('present while spec.keep leaves the node services of a completed Simulation up'),
  results: line
    .optional()
    .describe('location of the results, such as s3://simulations/name-0123abcd'),
  runner: z
    .strictObject({
      image: line.describe('image of the pods'),
      imagePullPolicy: name.optional().describe('when the image is pulled'),
      imagePullSecrets: z
        .array(z.strictObject({ name: name.optional().describe('name of the Secret') }))
        .max(MAX_PULL_SECRETS)
        .optional()
        .describe('Secrets to pull the image with')
        .meta({ 'x-kubernetes-list-type': 'atomic' }),
      storageSecret: name.describe('name of the Secret with the settings of the storage'),
    })
    .optional()
    .describe(
      'the image and Secret that were used to store the results; recorded so that the results can be fetched after the Jobs are gone',
    ),
  accepted: z
    .array(
      z.strictObject({
        name: name.describe('name of the Graph'),
        sha256: z
          .string()
          .length(64)
          .optional()
          .describe(
            'SHA-256 of the graph when the Simulation was accepted; absent if only the runner reads the graph',
          ),
        nodes: count.describe('number of nodes'),
        edges: count
          .optional()
          .describe(
            'number of edges; an estimate for generated graphs, absent for graphs in the storage',
          ),
      }),
    )
    .max(MAX_GRAPHS)
    .optional()
    .describe('the graphs in the order in which they are simulated')
    .meta({ 'x-kubernetes-list-type': 'atomic' }),
});

/** The type of `simulationStatus`. */
export type SimulationStatus = z.infer<typeof simulationStatus>;

/**
 * Returns the deployment of an accepted Simulation, with its kind of pods. An operator that did not record the kind
 * gave hosts to every Simulation that named none.
 */
export function withAcceptedKind(
  requested: DeploymentSpec,
  { deployment = 'hosts' }: SimulationStatus,
): DeploymentSpec {
  return { ...requested, deployment: requested.deployment ?? deployment };
}

/** Whether a Simulation's pods are starting or running. */
export function holdsPods({ state }: { readonly state?: string }): boolean {
  return state === 'Starting' || state === 'Running';
}

/** The status of an accepted Simulation. */
export type AcceptedStatus = SimulationStatus &
  Required<Pick<SimulationStatus, 'seed' | 'startTime' | 'accepted' | 'graphs'>>;

/** Whether a status has all the fields that are needed to run the Simulation. */
export function isAccepted(status: SimulationStatus): status is AcceptedStatus {
  const { seed, startTime, accepted = [], graphs } = status;
  return (
    seed !== undefined &&
    startTime !== undefined &&
    accepted.length > 0 &&
    graphs?.total === accepted.length
  );
}

/** Whether a Simulation will not run any further: it is complete, has failed or was rejected. */
export function isFinal({ state }: SimulationStatus): boolean {
  return state === 'Complete' || state === 'Failed' || state === 'Refused';
}

/**
 * The status reason of a Simulation that has finished one graph and is queued for the next. No Kubernetes Event is
 * recorded for this reason, because every graph would add another Event.
 */
export const NEXT_GRAPH = 'NextGraph';
