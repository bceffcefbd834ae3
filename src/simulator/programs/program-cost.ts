/** Measures what a node of a program costs. Languages differ by a factor of 20, so no constant would do. */
import type { ProtocolCost } from '../model/protocols/cost.ts';
import type { TimedValues } from '../model/protocols/timed-protocol.ts';
import { type Declaration, formatRequest, formatTopology, nodeAddress } from './messages.ts';
import type { Instance, Launch } from './program.ts';
import { broadcasts, needsReads } from './program-node.ts';
import { createProbeRandom } from './program-protocol.ts';

/** The number of starts and of events to time. */
const STARTS = 3;
const EVENTS = 41;
const NODES = [0, 1].map(nodeAddress);

/**
 * Returns the `estimateCost` of a program. Its first call runs the program briefly. The times vary with the machine,
 * but no result depends on them.
 *
 * @param load the milliseconds that it took to compile the program and to read its declaration
 */
export function createCostEstimator(
  launch: Launch,
  declaration: Declaration | undefined,
  load: number,
): (parameters: TimedValues) => ProtocolCost {
  let cost: ProtocolCost | undefined;
  return (parameters) => {
    cost ??= measureCost(launch, declaration, parameters, load);
    return cost;
  };
}

function measureCost(
  launch: Launch,
  declaration: Declaration | undefined,
  parameters: TimedValues,
  load: number,
): ProtocolCost {
  let instance: Instance | undefined;
  let requests = 0;
  let now = 0;
  let deadline = 0;
  let externalBytes = 0;

  function step(body?: object | string): void {
    const result = instance!.step(now, body && formatRequest(0, ++requests, body));
    deadline = result.deadline;
    externalBytes = result.memoryBytes ?? 0;
  }

  function start(): void {
    instance?.close();
    instance = launch({ random: createProbeRandom(), onLog() {} });
    const gossip = declaration && { parameters, itemBytes: 0 };
    step({ type: 'init', node_id: NODES[0], node_ids: NODES, gossip });
    if (declaration?.membership !== undefined) return;
    step(formatTopology([[1], [0]]));
  }

  /** With one neighbor, a new item makes a node read and write about one message, as an average event does. */
  function handleEvent(item: number): void {
    if (!broadcasts(declaration)) {
      if (deadline < Infinity) now = deadline;
      step();
      return;
    }
    step({ type: 'broadcast', message: item });
    if (needsReads(declaration)) step({ type: 'read' });
  }

  const begin = performance.now();
  const cpu = { start: 0, event: 0 };
  try {
    // The first start also compiles the module's functions, which later nodes need not do.
    cpu.start = Math.min(...Array.from({ length: STARTS }, () => measureTime(start)));
    const times = Array.from({ length: EVENTS }, (_, item) => measureTime(() => handleEvent(item)));
    // The median ignores the events in which functions are compiled, or another process has the core.
    cpu.event = times.sort((a, b) => a - b)[EVENTS >> 1];
  } catch {
    // A run reports the failure, with its node and its time.
  } finally {
    instance?.close();
  }
  // A simulation also waits for this measurement.
  return { externalBytes, cpu: { ...cpu, load: load + performance.now() - begin } };
}

/** Returns how long `work` takes, in milliseconds. */
function measureTime(work: () => void): number {
  const begin = performance.now();
  work();
  return performance.now() - begin;
}
