/**
 * The engine remembers a node's items across restarts, and tells a protocol through `node.has` and the result of
 * `node.deliver`. A protocol that acts on these answers has durable storage in effect, and will not fetch its items again.
 */
import { GossipError } from '../../base/errors/index.ts';
import type { Instrument } from '../../engine/events/driver.ts';
import { createTimedRun } from '../../engine/events/run.ts';
import { complete } from '../../graph/generators/index.ts';
import type { HostConfiguration } from '../../model/index.ts';
import { isPolled } from '../../model/protocols/polled-protocol.ts';
import type { Broadcast } from '../../model/time/settings.ts';

/** A protocol that never hears of its items may forward them forever, so only this many events are compared. */
const MAX_EVENTS = 100_000;

/** Checks whether a protocol sends or delivers differently if the engine denies that its nodes have any item. */
export function reliesOnEngineMemory(host: HostConfiguration, repetition: number): boolean {
  if (isPolled(host.timedProtocol!)) return false;
  // In the run itself, the answers may not matter: with two nodes, there is nobody to forward an item to.
  return [withFourNodes(host), host].some(
    (variant) => listActions(variant, repetition, false) !== listActions(variant, repetition, true),
  );
}

function listActions(host: HostConfiguration, repetition: number, deniesItems: boolean): string {
  const messages: string[] = [];
  let deliveries = 0;
  const instrument: Instrument = (run, program) => [
    run,
    {
      ...program,
      has: (node, item) => !deniesItems && program.has(node, item),
      deliver(...copy) {
        deliveries++;
        return !deniesItems && program.deliver(...copy);
      },
    },
  ];
  const run = createTimedRun(
    host,
    repetition,
    ({ sent, from, to, bytes }) => messages.push(`${sent} ${from} ${to} ${bytes}`),
    { instrument },
  );
  try {
    run.advance(MAX_EVENTS);
  } catch (error) {
    if (!(error instanceof GossipError)) throw error;
    messages.push(error.message);
  } finally {
    run.close();
  }
  return `${messages} ${deliveries}`;
}

function withFourNodes({ faults: _, time, ...host }: HostConfiguration): HostConfiguration {
  return {
    ...host,
    graph: complete(4),
    weights: null,
    start: { kind: 'source', source: { node: 0 } },
    time: {
      ...time!,
      network: { ...time!.network, latency: { kind: 'constant', delay: 50_000 }, upload: null },
      workload: { ...(time!.workload as Broadcast), items: 2, interval: 1e6 },
      duration: 10e6,
    },
  };
}
