/** Whether a member that has found no ready one may get ready by itself, and how long it must wait for that. */
import { locate } from '../transport/names.ts';
import type { Peer } from './peer.ts';
import type { MemberSettings } from './settings.ts';

/** The members of a running cluster call a seed that has restarted within about so many periods. */
const LONE_PERIODS = 3;
/** The most that those periods may take, in milliseconds. */
export const MAX_LONE_WAIT = 5000;
/** In milliseconds. It is long enough for two calls to a frozen neighbor. */
export const LONG_WAIT = 10_000;
/** How many failures a message names. */
const MAX_NAMED = 3;

/** What one call of a search has shown. */
export interface Finding {
  readonly peer: Peer;
  /** Why the call has failed. Absent if another node has accepted it. */
  readonly reason?: string;
  readonly isSelf: boolean;
  /** Whether a node is there, but has another token or another protocol. */
  readonly isRefused: boolean;
  /** Whether it has more for this member, and either holds entries or is ready. */
  readonly isAhead?: boolean;
  readonly isReceiving?: boolean;
}

interface Searcher {
  readonly isOwnSeed: boolean;
  readonly hasNeighbors: boolean;
  readonly wasReady: boolean;
  /** In milliseconds. */
  readonly period: number;
}

export interface Verdict {
  /** For how many milliseconds all searches must end like this one. Null if that would not help. */
  readonly wait: number | null;
  readonly problem: string;
  readonly isBehind: boolean;
}

export function judgeSearch(
  findings: readonly Finding[],
  { isOwnSeed, hasNeighbors, wasReady, period }: Searcher,
  { name, seeds, founder = name, nameOption }: MemberSettings,
): Verdict {
  const joins = seeds.length > 0;
  const answers = findings.filter(({ reason }) => reason === undefined);
  const failures = findings.filter(({ reason, isSelf }) => reason !== undefined && !isSelf);
  const refusals = failures.filter(({ isRefused }) => isRefused);
  const silent = failures.filter(({ peer }) => peer.isSeed || !joins);
  const contact = joins ? `seed in ${nameOption('join')}` : `node in ${nameOption('neighbors')}`;

  if (answers.some(({ isAhead }) => isAhead)) return { ...block('catching up'), isBehind: true };
  if (answers.length === 0 && refusals.length > 0)
    return block(`no neighbor accepts this node: ${listFailures(refusals)}`);
  if (wasReady) return allow(LONG_WAIT);
  if (answers.some(({ isReceiving }) => isReceiving)) return block('a neighbor is catching up');
  if (answers.length === 0 && !isOwnSeed && (joins || hasNeighbors))
    return block(`no ${contact} answers: ${listFailures(silent)}`);

  if (silent.length === 0) return allow(Math.min(LONE_PERIODS * period, MAX_LONE_WAIT));
  const silence = `a ${contact} does not answer: ${listFailures(silent)}`;
  if (founder === name) return { ...allow(LONG_WAIT), problem: silence };
  return block(`only ${founder} may found the cluster while ${silence}`);
}

function allow(wait: number): Verdict {
  return { ...block('looking for a ready neighbor'), wait };
}

function block(problem: string): Verdict {
  return { wait: null, problem, isBehind: false };
}

function listFailures(failures: readonly Finding[]): string {
  const reasons = new Map(failures.map(({ peer, reason }) => [locate(peer), reason]));
  const lines = [...reasons].map(([place, reason]) => `${place} (${reason})`).sort();
  return lines.slice(0, MAX_NAMED).join('; ');
}
