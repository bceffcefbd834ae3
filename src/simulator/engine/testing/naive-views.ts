/** For tests: the outcomes of membership by their definitions, with a look at all pairs after each step. */
import type { HostConfiguration } from '../../model/index.ts';
import type { Belief } from '../../model/protocols/timed-protocol.ts';
import type { TimedFaults } from '../../model/time/faults.ts';
import type { Membership } from '../events/measurements.ts';

/** What a node has reported, in microseconds since the nodes started. */
export interface Report {
  readonly time: number;
  readonly node: number;
  readonly peer: number;
  readonly what: Belief | 'accuse';
}

type Step = Partial<Report> & { readonly time: number; readonly forgets?: boolean };

interface Departure {
  readonly node: number;
  readonly at: number;
  readonly isLeave: boolean;
  readonly times: number[];
  isOver?: boolean;
  isDeclaredDead?: boolean;
}

/** Returns what follows from the reports of a run, which are in their order. */
export function naiveMembership(
  { graph, time: settings, timedProtocol }: HostConfiguration,
  faults: TimedFaults,
  reports: readonly Report[],
): Omit<Membership, 'overlay' | 'isWhole' | 'isSplit'> {
  const { warmUp, duration } = settings!;
  const isFull = timedProtocol!.membership!.views === 'full';
  const nodes = Array.from({ length: graph.nodeCount }, (_, node) => node);
  const up = nodes.map(faults.isFounder);
  const held = nodes.map((node) =>
    nodes.map((peer): Belief => (isFull && up[node] && up[peer] ? 'alive' : 'unknown')),
  );
  const holders = (peer: number, ...beliefs: Belief[]) =>
    nodes.filter((node) => node !== peer && up[node] && beliefs.includes(held[node][peer])).length;
  const wrongOf = (peer: number) =>
    up[peer] ? holders(peer, 'dead', 'left', 'unknown') : holders(peer, 'alive', 'suspect');
  const wrong = () => nodes.reduce((sum, peer) => sum + wrongOf(peer), 0);
  const departures: Departure[] = [];
  const counts = { falseSuspicions: 0, falseDeaths: 0, healthyDeaths: 0, deathsAmongHealthy: 0 };
  let since = warmUp;
  let upTime = 0;
  let wrongTime = 0;
  let hasRecovered = false;
  let agreed: number | null = null;
  const hasJoined = [...up];
  let restarts = 0;
  let longestExclusion = 0;
  /** For each node and each peer that it has declared dead or left: for how long both have been up since, without a break. */
  const exclusions = nodes.map(() => new Map<number, number>());

  function change(node: number, time: number, forgets: boolean): void {
    const isUp = !faults.isAbsent(node, time);
    if (forgets) held[node].fill('unknown');
    if (forgets) exclusions[node].clear();
    if (forgets || isUp !== up[node])
      for (const [holder, peers] of exclusions.entries())
        for (const peer of peers.keys()) if (holder === node || peer === node) peers.set(peer, 0);
    if (isUp && !up[node] && hasJoined[node]) restarts++;
    hasJoined[node] ||= isUp;
    const isLeave = !faults.isCrashed(node, time);
    if (up[node] && !isUp) departures.push({ node, at: time, isLeave, times: [] });
    for (const departure of departures) departure.isOver ||= isUp && departure.node === node;
    up[node] = isUp;
  }

  function report({ time, node, peer, what }: Report): void {
    const isFalse = up[node] && up[peer] && time >= warmUp;
    const isNews = up[node] && held[node][peer] !== what;
    for (const departure of departures.filter(({ node, isOver }) => node === peer && !isOver))
      departure.isDeclaredDead ||= isNews && what === 'dead';
    const isDeath = what === 'dead' && holders(peer, 'dead') === 0;
    if (isFalse && what === 'accuse') counts.falseSuspicions++;
    if (isFalse && isDeath) counts.falseDeaths++;
    if (isFalse && isDeath && faults.isHealthy(peer)) counts.healthyDeaths++;
    const accusers = nodes.filter(
      (other) => faults.isHealthy(other) && held[other][peer] === 'dead',
    );
    const areHealthy = isFull && faults.isHealthy(node) && faults.isHealthy(peer);
    if (isFalse && what === 'dead' && areHealthy && accusers.length === 0)
      counts.deathsAmongHealthy++;
    if (isNews && ['alive', 'suspect'].includes(what)) exclusions[node].delete(peer);
    if (isNews && isFull && ['dead', 'left'].includes(what) && !exclusions[node].has(peer))
      exclusions[node].set(peer, 0);
    if (what !== 'accuse')
      held[node][peer] = ['dead', 'left'].includes(what) && !isFull ? 'unknown' : what;
  }

  const steps: Step[] = [];
  faults.forEachChange((node, time, forgets) => steps.push({ time, node, forgets }));
  if (faults.lastRecovery !== null) steps.push({ time: faults.lastRecovery });
  steps.push(...reports, { time: warmUp + duration });
  for (const step of steps.sort((a, b) => a.time - b.time)) {
    const { time, node, peer, what } = step;
    const reported = up[node!] ? peer : undefined;
    upTime += up.filter(Boolean).length * Math.max(0, time - since);
    wrongTime += wrong() * Math.max(0, time - since);
    for (const [holder, peers] of exclusions.entries()) {
      for (const [excluded, length] of peers) {
        if (up[holder] && up[excluded]) peers.set(excluded, length + Math.max(0, time - since));
        longestExclusion = Math.max(longestExclusion, peers.get(excluded)! / 1000);
      }
    }
    since = Math.max(since, time);
    if (what !== undefined) report(step as Report);
    else if (node !== undefined) change(node, time, step.forgets!);
    else hasRecovered = time === faults.lastRecovery;
    for (const { node, at, times } of departures.filter(({ isOver }) => !isOver)) {
      const stages = [
        holders(node, 'suspect') > 0 || (reported === node && what === 'accuse'),
        holders(node, 'dead') > 0 || (reported === node && what === 'dead'),
        holders(node, 'alive', 'suspect') === 0,
      ];
      while (times.length <= stages.lastIndexOf(true)) times.push(time - at);
    }
    const isRight = wrong() === 0 && nodes.every((node) => holders(node, 'suspect') === 0);
    if (isFull && hasRecovered && isRight) agreed ??= (time - faults.lastRecovery!) / 1000;
  }

  const [counted, left] = [false, true].map((wanted) =>
    departures.filter(({ isLeave, times }) => isLeave === wanted && times[2] !== 0),
  );
  const known = left.flatMap(({ times }) => times[2] ?? []);
  const meanOf = (all: number[]) =>
    all.length === 0 ? null : all.reduce((a, b) => a + b) / all.length / 1000;
  const mistaken = left.filter(({ isDeclaredDead }) => isDeclaredDead).length;
  const reached = (stage: number) => counted.flatMap(({ times }) => times[stage] ?? []);
  const [firstSuspect, firstDead, allDead] = [0, 1, 2].map(reached).map(meanOf);
  return {
    crashes: counted.length,
    detected: reached(2).length,
    ...counts,
    ...(left.length > 0 && {
      leaves: { count: left.length, known: known.length, time: meanOf(known), mistaken },
    }),
    agreed,
    longestExclusion,
    restarts,
    times: { firstSuspect, firstDead, allDead },
    upTime: upTime / 1000,
    wrongShare: isFull ? wrongTime && wrongTime / upTime / (nodes.length - 1) : null,
  };
}
