/**
 * The engine remembers a node's items across restarts, and tells a protocol through `node.has` and the result of
 * `node.deliver`. A protocol that acts on these answers has durable storage in effect, and will not fetch its items again.
 */
import { GossipError } from '../../../base/errors/index.ts';
import { complete } from '../../../graph/generators/families/complete.ts';
import type { TimedConfiguration } from '../../model/index.ts';
import { isProgram } from '../../model/protocols/program-context.ts';
import { createTimedFaults } from '../../model/time/faults.ts';
import type { Broadcast } from '../../model/time/settings.ts';
import { createBroadcast } from './broadcast.ts';
import type { Instrument } from './driver.ts';
import type { TracedMessage } from './measurements.ts';

/** A protocol that never hears of its items may forward them forever, so only so many events are compared. */
const SLICES = 100;
const EVENTS_PER_SLICE = 1000;

/**
 * Returns a function that tells whether the nodes of a run keep their items when they lose their state. Unless the
 * protocol declares that, its first call simulates further runs.
 */
export function createMemoryProbe(host: TimedConfiguration, repetition: number): () => boolean {
  const declared = host.timedProtocol?.keepsItems;
  let keepsItems = typeof declared === 'boolean' ? declared : undefined;
  // The program below a broadcast protocol may be an executable, which cannot be simulated.
  if (host.time.isLive && isProgram(host.timedProtocol)) keepsItems ??= true;
  // In the run itself, the answers may not matter: with two nodes, there is nobody to forward an item to.
  return () =>
    (keepsItems ??= [withFourNodes(host), host].some((variant) =>
      reliesOnEngineMemory(variant, repetition),
    ));
}

/** Checks whether a protocol sends or delivers differently if the engine denies that its nodes have any item. */
function reliesOnEngineMemory(host: TimedConfiguration, repetition: number): boolean {
  const honest = watchActions(host, repetition, false);
  const denied = watchActions(host, repetition, true);
  try {
    for (let slice = 0; slice < SLICES; slice++) if (honest.next() !== denied.next()) return true;
    return false;
  } finally {
    honest.close();
    denied.close();
  }
}

/** Creates a run whose `next` advances it by a slice, and returns what its nodes did. */
function watchActions(configuration: TimedConfiguration, repetition: number, deniesItems: boolean) {
  const { time } = configuration;
  const actions: string[] = [];
  const instrument: Instrument = (run, program) => [
    run,
    {
      ...program,
      has: (node, item) => !deniesItems && program.has(node, item),
      deliver(...copy) {
        actions.push('deliver');
        return !deniesItems && program.deliver(...copy);
      },
    },
  ];
  const onMessage = ({ sent, from, to, bytes }: TracedMessage) =>
    actions.push(`${sent} ${from} ${to} ${bytes}`);
  const faults = createTimedFaults(configuration, time, repetition);
  const run = { configuration, time, repetition, faults, onMessage, instrument };
  const { driver } = createBroadcast(run, time.workload as Broadcast);
  let isInProgress = true;
  return {
    close: driver.close,
    next(): string {
      try {
        if (isInProgress) isInProgress = driver.advance(EVENTS_PER_SLICE);
      } catch (error) {
        if (!(error instanceof GossipError)) throw error;
        isInProgress = false;
        actions.push(error.message);
      }
      return actions.splice(0).join();
    },
  };
}

function withFourNodes({ faults: _, time, ...host }: TimedConfiguration): TimedConfiguration {
  return {
    ...host,
    graph: complete(4),
    weights: null,
    start: { kind: 'source', source: { node: 0 } },
    time: {
      ...time,
      network: { ...time.network, latency: { kind: 'constant', delay: 50_000 }, upload: null },
      workload: { ...(time.workload as Broadcast), items: 2, interval: 1e6 },
      duration: 10e6,
    },
  };
}
