/** Node services as a deployment of the ordinary plan. */
import { bytesToHex } from '@noble/hashes/utils.js';
import { contentHash } from '../graph/content-hash.ts';
import { type ConnectedNode, closeAll } from '../node/client.ts';
import { computeRunStart } from '../simulator/model/node/progress.ts';
import type { Executor, MeasuredPlanGraph, RunSetup } from '../simulator/run/executors/executor.ts';
import type { OnStarting } from '../simulator/run/run-options.ts';
import { createNodeDriver, type NodeDriver, type NodeSetup } from './driver.ts';
import type { RetrySettings } from './processes/retry.ts';
import { verifyNodes } from './verify.ts';

/** Provides node services: as local processes, as pods, or at given addresses. */
export interface NodeProvider {
  /**
   * Returns the nodes of a graph, in its order, once all of them answer. It is called for each graph of each plan, and
   * again after a run has failed. The nodes of the call before are then no longer needed.
   */
  connect(origin: MeasuredPlanGraph, signal: AbortSignal): Promise<readonly ConnectedNode[]>;
  /** Returns a plainer error for a failed call if it knows the cause, such as a killed process, and else the same. */
  explain?(error: unknown): Promise<unknown>;
  /** Closes the clients, and stops the nodes if it has started them. */
  close(): Promise<void>;
}

/** Creates an executor whose nodes are node services. The caller closes the provider, so the nodes can outlast it. */
export function createNodeExecutor(
  provider: NodeProvider,
  retry: RetrySettings,
  onStarting?: OnStarting,
): Executor {
  const abort = new AbortController();
  const { signal } = abort;
  const { explain } = provider;
  let nodes: readonly ConnectedNode[] = [];
  let isRunning = false;
  let last: RunSetup | undefined;
  let drive: NodeDriver;
  let nodeSetup: NodeSetup;

  async function connect(origin: MeasuredPlanGraph): Promise<readonly ConnectedNode[]> {
    nodes = await provider.connect(origin, signal);
    signal.throwIfAborted();
    return nodes;
  }

  return {
    atOnce: 1,
    async execute(setup, repetition, onRound) {
      const origin = setup.origin!;
      if (origin.plan !== last?.origin?.plan || origin.graph !== last.origin.graph)
        drive = createNodeDriver({ ...retry, signal, explain, connect: () => connect(origin) });
      if (setup !== last) nodeSetup = toNodeSetup(setup);
      last = setup;
      isRunning = true;
      try {
        return await drive(
          nodeSetup,
          { execution: origin.execution, repetition },
          (round, ...rest) => {
            // The start includes the first configuration of the nodes.
            if (round === 0) onStarting?.(null);
            onRound?.(round, ...rest);
          },
        );
      } finally {
        isRunning = false;
      }
    },
    async close() {
      abort.abort(new Error('the executor is closed'));
      // Calls in flight would delay the end.
      if (isRunning) closeAll(nodes);
    },
  };
}

function toNodeSetup(setup: RunSetup): NodeSetup {
  const { plan, graph } = setup.origin!;
  return {
    ...setup.run,
    repetitions: plan.spec.repetitions,
    draws: {
      seed: BigInt(plan.seed),
      graphHash: bytesToHex(contentHash(graph.source.graph)),
      isUniform: setup.host.weights === null,
    },
    ...(setup.host.redraw === 'run' && {
      redraw: (repetition: number) => computeRunStart(setup.host, repetition).values,
    }),
    verify: (states, repetition) => verifyNodes(states, setup, repetition),
  };
}
