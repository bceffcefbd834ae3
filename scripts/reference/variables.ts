/** The reference of the environment variables of node services and their runner, from their schemas. */
import type { ZodObject } from 'zod';
import { NODE_VARIABLES } from '../../src/node/variables.ts';
import { RUNNER_VARIABLES } from '../../src/runner/environment.ts';
import { code, table } from './markdown.ts';

/** Returns the blocks of the page. */
export function variablesPage(): string[] {
  return [
    '# Environment variables',
    'These configure a [node service](../guides/node-service.md) and its runner. Commas separate the items of a list. For MinIO and S3, see [Storage](../operate/storage.md).',
    'If a variable is unset but a similar name is set, such as `ALGORITM`, a node or runner reports it. For `ALGORITHM`, its parameters and the tokens, it does not start; `readNodeOptions` in your own program only warns. A boolean must be `True` or `False`, in upper or lower case. Tokens are [trimmed](../operate/security.md#secrets).',
    '## A node',
    'The flags `--port`, `--peer-port`, `--host` and `--allow-origin` of `gossip node` take precedence. `--host` sets the address of both ports. By default, `GRPC_PORT` listens on 127.0.0.1 if all neighbors have a loopback address and a port, and otherwise on all addresses.',
    'On Kubernetes, a Service named `grpc` or `peer` sets `GRPC_PORT` or `PEER_PORT` to `tcp://…` in the pods of its namespace. Use the flags, set the variables yourself, or give the pod `enableServiceLinks: false`.',
    '`FACTOR`, `PRIOR_PARTNER_FACTOR` and `WEIGHTING_PARAM_A` can each list several values, which is called a sweep. The node then goes through all their combinations, and moves to the next one after every `REPETITIONS` runs.',
    'The variables from `COMMUNITY_NEIGHBORS` to `DEGREES_NEIGHBORS` are measures of the graph, which [`gossip configure`](../guides/node-service.md#write-the-configuration) computes. A node needs only those that its strategy reads, and names any that are missing. List their numbers in the order of `NEIGHBORS`.',
    describeVariables(NODE_VARIABLES),
    '## The runner',
    '`gossip runner GRAPH --hosts …` needs none of these variables. They are for a runner without `--hosts`, which reads its whole simulation from them, like the runner of the [original Python implementation](../project/migration.md). Such a runner stops the nodes at the end. If `MINIO_ENDPOINT` is set, it stores the results in the bucket `simulations`. It sends `GOSSIP_TOKEN` to the nodes that ask for a token.',
    describeVariables(RUNNER_VARIABLES),
  ];
}

function describeVariables({ shape }: ZodObject): string {
  const rows = Object.entries(shape).map(([name, { description }]) => {
    if (description === undefined) throw new Error(`${name} has no description in its schema`);
    return [code(name), description];
  });
  return table(['variable', 'meaning'], rows);
}
