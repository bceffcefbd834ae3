/** A node with a period: a member whose partners the node's strategy picks, and whose payload is the node's integer. */

import { createMember, type PartnerChoice, type ResolveSeed } from '../../member/index.ts';
import { countPresent } from '../../member/membership/member-list.ts';
import { CallError, throwIfStopping } from '../../server/call-error.ts';
import { adviseOnToken } from '../../transport/transport.ts';
import { describeSilence, type TurnParts, type Turns } from '../controller/turns.ts';
import { toMemberStorage } from '../saved/storage.ts';
import { COUNT_MODULUS } from '../state.ts';
import { memberMetrics } from './metrics.ts';
import { parsePeriod } from './period.ts';
import { startTicker } from './ticker.ts';

/** @param needsMeasures whether the strategy reads a number for each neighbor, which a caller does not bring */
export function createClock(
  parts: TurnParts,
  needsMeasures: boolean,
  resolveSeed: ResolveSeed,
): Turns {
  const { node, transport, settings, stopping } = parts;
  const { log, nameOption } = settings;
  const period = parsePeriod(settings.period!);
  const choice = createChoice(parts, needsMeasures);
  const storage = parts.storage && toMemberStorage(parts.storage, node);
  const surroundings = { transport, resolveSeed, choice, storage, period: period ?? undefined };
  const member = createMember({ ...surroundings, payload: node }, settings);
  const turns = { taken: 0, missed: 0 };
  let stopTicker: (() => void) | undefined;

  function takeTurn(): Promise<unknown> {
    turns.taken++;
    return member.takeTurn();
  }

  function tick(missed: number): void {
    turns.missed += missed;
    void takeTurn();
  }

  async function refuseRunner(): Promise<never> {
    throwIfStopping(stopping);
    throw new CallError(
      `${node.name} takes its own turns: give it news with OfferValue, or start it without ${nameOption('period')} to let a runner drive it`,
      'FailedPrecondition',
    );
  }

  return {
    ...member,
    metrics: memberMetrics(member, turns),
    gossip: refuseRunner,
    reset: refuseRunner,
    configure: refuseRunner,
    takeTurn,
    // There is no run that an earlier failure could spoil, so only a neighbor that still fails counts.
    problem() {
      const [partner, failure] = [...member.failures].at(-1) ?? [];
      return failure ? describeSilence(node.name, partner!, failure.reason) : '';
    },
    inspectClock() {
      const { values, tombstones, bytes } = member.entries.count();
      const statuses = member.members.count();
      return {
        periodMs: period ?? undefined,
        missedTurns: turns.missed % COUNT_MODULUS,
        changedAtMs: node.changedAt(),
        strategyProblem: node.failure() || undefined,
        extraTurns: member.countBroadcasts() % COUNT_MODULUS,
        entries: values,
        tombstones,
        entryBytes: bytes,
        writes: member.countWrites() % COUNT_MODULUS,
        members: settings.join && countPresent(statuses),
        memberStatuses: statuses,
        readinessProblem: member.findReadinessProblem() ?? undefined,
        saveProblem: member.saver?.findProblem() ?? undefined,
      };
    },
    answer(message) {
      const reply = member.answer(message);
      // The built-in transports log a refusal themselves.
      if (reply === null && settings.transport)
        log(`refused a message: ${adviseOnToken(nameOption)}`);
      return reply;
    },
    start() {
      if (period === null || stopping.aborted || stopTicker !== undefined) return;
      stopTicker = startTicker(period, tick);
      member.start();
    },
    stop(deadline) {
      stopTicker?.();
      return member.stop(deadline);
    },
  };
}

function createChoice(
  { node, storage, settings }: TurnParts,
  needsMeasures: boolean,
): PartnerChoice {
  const advice = `${settings.algorithm} needs measures of each neighbor, so list it there, or use a strategy that needs none: default, overdue or untold`;
  let isJustRestored = storage?.restored !== undefined;
  return {
    pick() {
      if (!isJustRestored) return node.pick();
      // Turns are not saved, so a node that is restored for each turn, as at the edge, would always pick the same one.
      isJustRestored = false;
      const names = node.neighbors();
      return names[Math.floor(Math.random() * names.length)] ?? '';
    },
    rest: node.rest,
    miss: node.miss,
    setNeighbors: node.setNeighbors,
    adviceOnCallers: needsMeasures ? advice : undefined,
  };
}
