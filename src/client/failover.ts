/** Stays with one node for as long as it answers, so that a program reads its own writes, and then moves on to the next. */
import { GossipError } from '../base/errors/index.ts';
import type { Endpoint } from '../server/endpoint.ts';
import { type Call, type Caller, callStream, callUnary, Outage } from './protocol.ts';

export const ENTRIES = 'gossip.v1.EntryService';
/** A node that is not ready says so within a second. */
const HEALTH_SILENCE_MS = 2000;
/** A write may not be repeated, so it goes only to a node that has answered within so many milliseconds. */
const FRESH_MS = 1000;

/** Methods try each node once, and throw GossipErrors. */
export interface Failover {
  readonly nodeCount: number;
  /** For a call that may be repeated, whatever became of it. */
  read<Response>(call: Call): Promise<Response>;
  /** For one that is repeated only if it has certainly changed nothing. */
  write(call: Call): Promise<void>;
  /** Once a node has sent a message, the stream ends with that node. */
  stream<Response>(call: Call): AsyncGenerator<Response>;
  /** Whether its node answers from saved entries, and has yet to compare them with those of the cluster. */
  isCatchingUp(): Promise<boolean>;
}

/** @param nodes must have URLs */
export function createFailover(nodes: readonly Endpoint[], caller: Caller): Failover {
  let [current] = nodes;
  let answeredAt: number | undefined;
  let choosing: Promise<void> | undefined;

  function listFrom(first: Endpoint): Endpoint[] {
    const index = nodes.indexOf(first);
    return [...nodes.slice(index), ...nodes.slice(0, index)];
  }

  /** A late answer must not lead back to a node that lacks the writes since. */
  function noteAnswer(node: Endpoint): void {
    if (node === current) answeredAt = performance.now();
  }

  function noteOutage(node: Endpoint): void {
    if (node !== current) return;
    current = listFrom(node)[1] ?? node;
    answeredAt = undefined;
  }

  async function isServing(node: Endpoint, service: string): Promise<boolean> {
    const call = {
      method: 'grpc.health.v1.Health/Check',
      request: { service },
      silenceMs: HEALTH_SILENCE_MS,
    };
    const health = await callUnary<{ status: string }>(caller, node, call).catch(() => null);
    return health?.status === 'SERVING';
  }

  /** A call would wait seconds for a node that is frozen or not ready. */
  async function chooseServing(): Promise<void> {
    for (const node of listFrom(current)) {
      if (!(await isServing(node, ENTRIES))) continue;
      current = node;
      return noteAnswer(node);
    }
  }

  async function tryEach<Result>(
    attempt: (node: Endpoint) => Promise<Result>,
    { signal }: Call,
    isWrite = false,
  ): Promise<Result> {
    signal?.throwIfAborted();
    const isKnown =
      answeredAt !== undefined && (!isWrite || performance.now() - answeredAt < FRESH_MS);
    if (nodes.length > 1 && !isKnown)
      choosing ??= chooseServing().finally(() => (choosing = undefined));
    await choosing;
    const problems: string[] = [];
    const untried = new Set(nodes);
    while (untried.size > 0) {
      const node = listFrom(current).find((other) => untried.delete(other))!;
      signal?.throwIfAborted();
      try {
        const result = await attempt(node);
        noteAnswer(node);
        return result;
      } catch (error) {
        if (!(error instanceof Outage)) throw error;
        if (!isWrite) signal?.throwIfAborted();
        noteOutage(node);
        problems.push(`${node.url}: ${error.message}`);
        if (isWrite && !error.isHarmless)
          throw fail(`the write may or may not have taken effect (${problems.at(-1)})`, 'unknown');
      }
    }
    throw fail(`no node is available (${problems.join('; ')})`, 'unavailable');
  }

  return {
    nodeCount: nodes.length,
    read: (call) => tryEach((node) => callUnary(caller, node, call), call),
    write: (call) => tryEach<void>((node) => callUnary(caller, node, call), call, true),
    async isCatchingUp() {
      // A node that cannot save is not serving either, but then neither is its process.
      return !(await isServing(current, ENTRIES)) && (await isServing(current, ''));
    },
    async *stream<Response>(call: Call) {
      const { node, first, responses } = await tryEach(async (node) => {
        const responses = callStream<Response>(caller, node, call);
        return { node, first: await responses.next(), responses };
      }, call);
      try {
        yield first.value as Response;
        yield* responses;
      } catch (error) {
        if (!(error instanceof Outage) || call.signal?.aborted) throw error;
        noteOutage(node);
        throw fail(`the watch has ended (${node.url}: ${error.message})`, 'unavailable');
      } finally {
        await responses.return(undefined);
      }
    },
  };
}

function fail(message: string, reason: string): GossipError {
  return new GossipError('failed', message, { reason });
}
