import * as z from 'zod';
import { inputError } from '../../base/errors/index.ts';
import { simulationSpec } from '../model/settings.ts';
import { tableFilesSchema } from './manifest.ts';

const name = z.string().min(1).max(253);

const assignment = z.strictObject({
  simulation: z.strictObject({ name, namespace: name, uid: z.string().max(64) }),
  /** The spec, which includes the seed. */
  spec: simulationSpec.required({ seed: true }),
  /** Set if the runner chooses `redraw`, because that takes graphs and code which the operator does not read. */
  hasDefaultRedraw: z.literal(true).optional(),
  /** The timestamp for the manifest: YYYY-MM-DD-HH-MM-SS. */
  timestamp: z.string().max(32),
  /**
   * All graphs of the simulation, in the order in which they are simulated. `sha256` is the hash that a graph had when
   * the operator accepted the Simulation, or null if the operator has not read the graph.
   */
  graphs: z.array(z.strictObject({ name, sha256: z.string().length(64).nullable() })).max(10_000),
  /** Where to store results, such as s3://simulations. */
  results: z.string().max(1000),
  play: z.discriminatedUnion('on', [
    z.strictObject({
      on: z.literal('hosts'),
      /** The index of the graph to run, starting at 0. */
      graph: z.int().min(0),
      /**
       * The number of hosts. Host k runs in the pod named `<job>-<k>`, which is reached through the Kubernetes Service
       * `service`.
       */
      hosts: z.int().min(1),
      nodesPerHost: z.int().min(1),
      job: name,
      service: name,
      /** How long the hosts may take to start, in seconds. */
      startDeadlineSeconds: z.int().min(1),
      /** Present if the pods are node services instead of hosts. `isKept` says whether they outlast the runner. */
      nodeServices: z
        .strictObject({
          isKept: z.boolean(),
          /** The number of nodes that the pods were made for. Default: one for each pod. */
          nodes: z.int().min(1).optional(),
        })
        .optional(),
    }),
    /**
     * Workers divide the runs of all graphs among themselves. Each worker reads its own index from the environment
     * variable JOB_COMPLETION_INDEX.
     */
    z.strictObject({ on: z.literal('memory'), workers: z.int().min(1) }),
  ]),
  /** Whether custom strategies are mounted. */
  strategies: z.boolean(),
  /** The SHA-256 that the protocol's module must have. Absent unless the protocol is a module in the image. */
  moduleSha256: z.string().length(64).optional(),
  tableFiles: tableFilesSchema.optional(),
});

/** The operator's instructions for a runner: what to run, and where. */
export type Assignment = Readonly<z.infer<typeof assignment>>;

/**
 * Parses an assignment.
 *
 * @param place the name to use for the assignment in error messages
 * @throws GossipError `input`, naming the invalid field
 */
export function parseAssignment(text: string, place: string): Assignment {
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch (error) {
    throw inputError(`${place} is not an assignment: ${(error as Error).message}`, {
      cause: error,
    });
  }
  const result = assignment.safeParse(json);
  if (result.success) return result.data;
  const { path, message } = result.error.issues[0];
  throw inputError(`${place} is not an assignment: ${path.join('.')}: ${message}`);
}
