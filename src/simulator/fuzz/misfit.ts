/** Decides why a case cannot run, and which of the user's settings would have to change. */
import {
  type GossipError,
  joinMessages,
  type Message,
  msg,
  setting,
  withPlace,
} from '../../base/errors/index.ts';
import type { Settings } from '../../base/schema/record.ts';
import { microseconds } from '../../base/schema/units.ts';
import type { CheckedRun } from '../checks/check-run.ts';
import { findCutOff } from '../checks/connected.ts';
import { findFates } from '../checks/fates.ts';
import { readWorkload } from '../evidence/timeline.ts';
import type { HostConfiguration } from '../model/index.ts';
import { isMembership } from '../model/protocols/timed-protocol.ts';
import { type Case, listChanges } from './case.ts';
import { MAX_NODES, type Target } from './target.ts';

/** What a case must have, in the order in which that is checked. */
const NEEDS = ['length', 'network', 'survivors', 'cluster', 'quiet', 'items'] as const;

/** Why a case cannot run. It is plain data, so that threads can share it. */
export interface Misfit {
  readonly need: (typeof NEEDS)[number];
  /** The problem and its fix. */
  readonly text: Message;
}

/**
 * Returns the misfit of the case that passed more checks. If no case runs, that one names an obstacle that the draws
 * cannot avoid, while the other may be bad luck.
 */
export function pickFurthest(first: Misfit | null, second: Misfit | null): Misfit | null {
  const rank = (misfit: Misfit | null) => (misfit ? NEEDS.indexOf(misfit.need) : -1);
  return rank(second) > rank(first) ? second : first;
}

const LONGER = msg`raise or remove ${setting('duration')}`;
const SPARE = 'let the fixed faults spare more nodes';

/** Returns why a correct protocol might not pass a case, or null if the case is fair. */
export function findUnfairness(
  { given, fixedFaults }: Target,
  { host, repetition, property, scenario }: CheckedRun,
  drawn: Case,
): Misfit | null {
  const { survivors, lastChange } = findFates(host, repetition);
  if (survivors.length < 2) {
    const text = msg`fewer than two nodes survive: ${SPARE}, or set a higher ${setting('nodes')}`;
    return { need: 'survivors', text };
  }
  const split = findSplit(host, repetition, survivors);
  if (split !== null) return { need: 'cluster', text: split };
  const { duration, lastItem } = readWorkload(scenario);
  const sooner =
    given.duration === undefined || fixedFaults.isEndless
      ? 'replace the fixed faults that repeat or recover at random with ones that end at a fixed time'
      : LONGER;
  // `lastChange` omits the times after the end of the run.
  if (Math.max(lastChange, fixedFaults.lastNamed, ...listChanges(drawn)) > duration / 2)
    return { need: 'quiet', text: msg`faults go on after the first half of a run: ${sooner}` };
  if (property !== 'recovery' || lastItem >= lastChange) return null;
  const fix = given.items === undefined ? sooner : msg`raise or remove ${setting('items')}`;
  return { need: 'items', text: msg`no item is published after the faults: ${fix}` };
}

/** Returns why the survivors may be unable to find each other, or null if they can. */
function findSplit(
  host: HostConfiguration,
  repetition: number,
  survivors: readonly number[],
): Message | null {
  const { nodeCount, offsets, neighbors } = host.graph;
  if (!isMembership(host.timedProtocol)) {
    const peersOf = (node: number) => neighbors.subarray(offsets[node], offsets[node + 1]);
    if (findCutOff(survivors, peersOf).outside.length === 0) return null;
    return msg`the surviving nodes are not connected: ${SPARE}, or set a higher ${setting('peers')}`;
  }
  // Each batch of a rollout returns to the other nodes, so the cluster outlasts the state of all its members.
  const outages = (host.faults?.outages ?? []).map((outage) =>
    outage.rollout && outage.rollout.batch < nodeCount ? { ...outage, forgets: false } : outage,
  );
  const { resetAt } = findFates(
    { ...host, faults: host.faults && { ...host.faults, outages } },
    repetition,
  );
  if (survivors.some((node) => resetAt[node] === -Infinity)) return null;
  return `no surviving node keeps its state, so there is no cluster to return to: ${SPARE}, or restart the nodes in several batches`;
}

/** Explains why planning refused the settings of a case. Its own advice would name settings that the search has chosen. */
export function explainRefusal(target: Target, settings: Settings, error: GossipError): Misfit {
  if (error.field === 'spec.items' || error.field === 'spec.duration')
    return { need: 'length', text: explainLength(target, settings, error.field === 'spec.items') };
  const fix =
    target.given.nodes === undefined
      ? msg`set ${setting({ nodes: MAX_NODES })}`
      : msg`draw more cases with ${setting('runs')}`;
  return { need: 'network', text: msg`the drawn cases are invalid (${withPlace(error)}): ${fix}` };
}

function explainLength(
  { given, property, quiet, isQuietGiven, fixedFaults }: Target,
  settings: Settings,
  isAboutItems: boolean,
): Message {
  const items = Number(settings.items);
  if (isAboutItems && items > 1 && given.itemInterval !== undefined)
    return msg`a run would need too many items: raise ${setting('itemInterval')}`;
  if (given.duration !== undefined) return msg`the items do not fit into a run: ${LONGER}`;
  const interval = microseconds(`${settings.itemInterval ?? '0s'}`) / 1000;
  // For `recovery`, the number of items follows from the other times.
  const itemsEnd = interval * Number(given.items ?? (property === 'recovery' ? 1 : items));
  const itemSettings = ['items', 'itemInterval'].filter((name) => given[name] !== undefined);
  const fixes: [time: number, fix: Message][] = [
    [quiet, isQuietGiven ? msg`lower ${setting('quiet')}` : msg`set ${setting('duration')}`],
    [fixedFaults.end, 'let the fixed faults end earlier'],
    [
      itemSettings.length > 0 ? itemsEnd : 0,
      msg`lower ${joinMessages(itemSettings.map(setting), ' or ')}`,
    ],
  ];
  const [[, fix]] = fixes.sort(([a], [b]) => b - a);
  return msg`a run would last too long: ${fix}`;
}
