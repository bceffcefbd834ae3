/**
 * The turns of a node under a runner.
 *
 * The node finishes one exchange before it initiates the next. While it waits for a reply, it still responds to other
 * nodes; otherwise, two nodes that contact each other at the same time would deadlock. Exchanges can therefore overlap,
 * unless the runner drives one node at a time. Overlapping exchanges do not affect the final values, because the
 * minimum of several values does not depend on their order.
 */
import { throttleLog } from '../../base/log.ts';
import { quoted } from '../../base/text/index.ts';
import { CallError } from '../../server/call-error.ts';
import {
  adviseOnToken,
  createCounters,
  deliver,
  type Failure,
  isPlainMessage,
  isSealedMessage,
  type PeerReply,
  type PlainMessage,
} from '../../transport/transport.ts';
import { createRunSaver } from '../saved/storage.ts';
import type { NodeSettings } from '../settings.ts';
import { createCallQueue } from './queue.ts';
import { describeSilence, type IsAbandoned, type TurnParts, type Turns } from './turns.ts';

export function createRunnerTurns(parts: TurnParts): Turns {
  const { node, transport, storage, settings } = parts;
  const { log, nameOption } = settings;
  const logThrottled = throttleLog(log);
  const { enqueue, drain } = createCallQueue(parts.stopping);
  const counters = createCounters();
  const failures = new Map<string, Failure>();
  let problem = storage?.restored?.problem ?? '';
  let lastPartner = '';
  const readState = () => ({ node: node.snapshot(), problem: node.failure() || problem });
  const saver = storage && createRunSaver(storage, readState, log);

  async function send(partner: string, value: number): Promise<PeerReply<PlainMessage>> {
    const reply = await deliver(transport, partner, { name: node.name, value });
    if (reply.kind !== 'reply' || isPlainMessage(reply.message))
      return reply as PeerReply<PlainMessage>;
    return { kind: 'lost', reason: 'its answer was not a name and an int32' };
  }

  function fail(partner: string, kind: 'lost' | 'unreachable', reason: string): null {
    counters[kind]++;
    failures.set(partner, { reason, at: Date.now() });
    problem = describeSilence(node.name, partner, reason);
    const message = kind === 'lost' ? 'an exchange was lost' : 'a neighbor is unreachable';
    log(message, { partner, reason });
    if (kind === 'unreachable') return null;
    throw new CallError(
      `the exchange of ${node.name} with ${partner} was lost, ${reason}: it is unknown whether ${partner} took part, so repeat the run`,
      'Aborted',
    );
  }

  function checkName(partner: string, name: string): void {
    if (name === partner) return void failures.delete(partner);
    const fix = `check the address of ${partner} in ${nameOption('neighbors')}`;
    failures.set(partner, { reason: `${quoted(name)} answered instead: ${fix}`, at: Date.now() });
    problem = `${node.name} called ${partner}, but ${quoted(name)} answered: ${fix}`;
  }

  async function exchange(): Promise<PlainMessage | null> {
    const partner = node.pick();
    const sent = node.value();
    lastPartner = '';
    const reply = await send(partner, sent);
    if (reply.kind !== 'reply') return fail(partner, reply.kind, reply.reason);
    counters.initiated++;
    checkName(partner, reply.message.name);
    node.meet(partner, reply.message.value, sent);
    lastPartner = partner;
    return reply.message;
  }

  function answer(message: unknown): PlainMessage | null {
    if (!isPlainMessage(message)) {
      counters.refused++;
      // The built-in transports log a refusal themselves.
      if (settings.transport && isSealedMessage(message))
        log(`refused a message: ${adviseOnToken(nameOption)}`);
      return null;
    }
    if (!node.isNeighbor(message.name))
      logThrottled(`answered an exchange from a node that is not in ${nameOption('neighbors')}`, {
        partner: message.name,
      });
    counters.answered++;
    const value = node.meet(message.name, message.value);
    void saver?.save();
    return { name: node.name, value };
  }

  function beginRun(begin: () => void, isAbandoned?: IsAbandoned): Promise<void> {
    return enqueue(() => {
      problem = '';
      lastPartner = '';
      failures.clear();
      begin();
    }, isAbandoned);
  }

  return {
    counters,
    failures,
    saver,
    answer,
    ...refuseCluster(settings),
    problem: () => problem,
    lastPartner: () => lastPartner,
    checkReadiness: async () => null,
    waitToRead: () => undefined,
    waitToWrite: () => undefined,
    gossip: (isAbandoned) => enqueue(exchange, isAbandoned),
    reset: (isAbandoned) => beginRun(() => node.reset(), isAbandoned),
    configure: (simulation, isAbandoned) => beginRun(() => node.configure(simulation), isAbandoned),
    takeTurn: () => enqueue(exchange),
    start() {},
    stop: drain,
  };
}

function refuseCluster({ name, nameOption }: NodeSettings): Pick<Turns, 'entries' | 'members'> {
  const refuse = (what: string) => (): never => {
    throw new CallError(
      `only a node that takes its own turns has ${what}: start ${name} with ${nameOption('period')}`,
      'FailedPrecondition',
    );
  };
  const entries = refuse('entries');
  const members = refuse('members');
  return {
    entries: {
      put: entries,
      delete: entries,
      write: entries,
      get: entries,
      find: entries,
      list: entries,
      watch: entries,
      count: entries,
    },
    members: { list: members, count: members, watch: members, setTags: members },
  };
}
