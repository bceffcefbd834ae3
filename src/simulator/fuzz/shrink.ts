import { isPanic } from '../programs/log-tail.ts';
import { type Case, FAULT_KINDS, type Fault, type FuzzedFault, listChanges } from './case.ts';
import { confirm, type Finding, type FinishedCase, runCase, toFinding } from './run-case.ts';
import type { Target } from './target.ts';

/** Shrinking begins no further step after it has tried this many cases. */
const MAX_CASES = 1000;
/** Another graph or latency draws other times, so such a step is tried with these seeds too. */
const SEEDS = [1, 2, 3];
/** A stuck node takes seconds to reach a limit, so variants of its case run with this share of the limits. */
const BRIEF_LIMIT_SHARE = 0.04;

/**
 * Runs and confirms a variant of a finding's case. Returns like `runCase`. That a node is stuck in the variant is only
 * likely, because it has tighter limits.
 */
export async function runVariant(
  target: Target,
  { isStuck }: Finding,
  variant: Case,
  signal?: AbortSignal,
): Promise<FinishedCase | null> {
  const options = { signal, limitShare: isStuck ? BRIEF_LIMIT_SHARE : 1 };
  return confirm(target, await runCase(target, variant, options), options);
}

/**
 * Returns the simplest failing case that it finds.
 *
 * @param signal ends the shrinking early
 * @param onShrunk called with each simpler case that is known to fail under the limits of an ordinary run
 */
export async function shrink(
  target: Target,
  failing: Finding,
  signal?: AbortSignal,
  onShrunk?: (finding: Finding) => void,
): Promise<Finding> {
  const tried = new Set([JSON.stringify(failing.case)]);
  const symptom = describeSymptom(failing);
  let best = failing;

  /** Replaces `best` with the first of these cases that fails in the same way, and returns whether there is one. */
  async function improve(candidates: Iterable<Case>): Promise<boolean> {
    for (const candidate of candidates) {
      const key = JSON.stringify(candidate);
      if (tried.has(key)) continue;
      tried.add(key);
      const finished = await runVariant(target, failing, candidate, signal);
      if (finished === null || describeSymptom(finished) !== symptom) continue;
      best = toFinding(finished);
      if (!failing.isStuck) onShrunk?.(best);
      return true;
    }
    return false;
  }

  try {
    while (tried.size < MAX_CASES) {
      if (!(await improve(listSimpler(best.case, target)))) break;
    }
    // Only exact reads give an explanation the true times of deliveries.
    if (target.choosesReads) await improve([{ ...best.case, hasExactReads: true }]);
  } catch (error) {
    if (!signal?.aborted) throw error;
  }
  if (!failing.isStuck || best === failing) return best;
  const confirmed = await confirm(target, await runCase(target, best.case));
  return confirmed?.isStuck ? toFinding(confirmed) : failing;
}

/** Returns a text that is equal for cases that fail in the same way. Errors may differ in their numbers. */
function describeSymptom({ violations: [first], isStuck }: Finding): string | undefined {
  if (isStuck) return 'stuck';
  if (first?.kind !== 'error') return first?.kind;
  const [error, ...stderr] = first.text.split('\n');
  // Every panic ends a program with the same status.
  const panic = stderr.find((line) => isPanic(line.trim())) ?? '';
  return `${error}${panic}`.replace(/0x[\da-f]+|\d[\d.,]*(m?s\b)?/g, '');
}

/** Lists the cases that are one step simpler, the largest steps first. */
function* listSimpler(drawn: Case, { given, kinds, property }: Target): Iterable<Case> {
  const { faults, sources } = drawn;
  const withSeeds = (changed: Case) => [changed, ...SEEDS.map((seed) => ({ ...changed, seed }))];
  const withFault = (at: number, ...instead: Fault[]) => ({
    ...drawn,
    faults: faults.toSpliced(at, 1, ...instead),
  });
  for (const at of faults.keys()) yield withFault(at);
  for (const name of ['jitter', 'latency', 'peers'] as const)
    if (drawn[name] !== undefined) yield* withSeeds({ ...drawn, [name]: undefined });
  if (drawn.nodes > 2 && given.nodes === undefined) {
    for (let node = drawn.nodes - 1; node >= 0; node--)
      for (const smaller of withoutNode(drawn, node)) yield* withSeeds(smaller);
  }
  if (drawn.items > 1 && property === 'delivery' && given.items === undefined)
    yield* withFewerItems(drawn);
  if (sources.length > 1)
    for (const at of sources.keys()) yield { ...drawn, sources: sources.toSpliced(at, 1) };
  for (const [at, fault] of faults.entries()) {
    for (const simpler of simplifyFault(fault, drawn.nodes))
      if (kinds.includes(simpler.kind)) yield withFault(at, simpler);
  }
  yield* closeGaps(drawn);
  for (const [at, fault] of faults.entries())
    for (const rounder of roundTimes(fault)) yield withFault(at, rounder);
  if (drawn.seed > 1) yield { ...drawn, seed: 1 };
}

function* withFewerItems(drawn: Case): Iterable<Case> {
  const { faults, items, interval, sources } = drawn;
  yield { ...drawn, items: 1 };
  for (let dropped = items >> 1; dropped > 0; dropped >>= 1)
    yield { ...drawn, items: items - dropped };
  // Drop the first items, and let the faults meet the others as before.
  for (const dropped of new Set([items - 1, items >> 1, items >> 3, sources.length, 2, 1])) {
    if (dropped === 0 || dropped >= items) continue;
    const earlier = {
      ...drawn,
      items: items - dropped,
      faults: faults.map((fault) => moveBack(fault, dropped * interval)),
    };
    for (const from of [sources, ...sources.map((source) => [source])])
      yield { ...earlier, sources: from };
  }
}

/** Removes a node, and renumbers those above it. A sparse graph becomes complete, or keeps its degree. */
function withoutNode(drawn: Case, removed: number): Case[] {
  const renumber = (nodes: readonly number[]) =>
    nodes.filter((node) => node !== removed).map((node) => (node > removed ? node - 1 : node));
  const faults = drawn.faults
    .filter(({ nodes, peer }) => peer !== removed && !(nodes.length === 1 && nodes[0] === removed))
    .map((fault) => ({
      ...fault,
      nodes: renumber(fault.nodes),
      peer: fault.peer && renumber([fault.peer])[0],
    }));
  const sources = renumber(drawn.sources);
  const smaller = {
    ...drawn,
    nodes: drawn.nodes - 1,
    faults,
    sources: sources.length > 0 ? sources : [0],
  };
  return [...new Set([undefined, drawn.peers, drawn.peers && 2])].map((peers) => ({
    ...smaller,
    peers,
  }));
}

/** Removes whole seconds between two changes of faults. Timers whose periods divide a second keep their phases. */
function* closeGaps(drawn: Case): Iterable<Case> {
  const changes = listChanges(drawn).sort((a, b) => a - b);
  for (const [at, change] of changes.entries()) {
    const seconds = Math.ceil((change - (changes[at - 1] ?? -1)) / 1000) - 1;
    for (const cut of new Set([seconds, seconds - 1, seconds >> 1])) {
      const move = (time: number) => (time >= change ? time - 1000 * cut : time);
      const faults = drawn.faults.map((fault) => ({
        ...fault,
        from: move(fault.from),
        until: fault.until && move(fault.until),
      }));
      if (cut > 0) yield { ...drawn, faults };
    }
  }
}

function moveBack(fault: Fault, by: number): Fault {
  const from = Math.max(0, fault.from - by);
  return { ...fault, from, until: fault.until && Math.max(from + 1, fault.until - by) };
}

function* simplifyFault(fault: Fault, nodeCount: number): Iterable<Fault> {
  const { kind, nodes, from, until } = fault;
  // Random loss fails for one seed only. A partition that drops the same messages fails for all.
  for (let node = 0; node < nodeCount && kind === 'loss'; node++) {
    for (const direction of [undefined, 'oneWay', 'inbound'] as const)
      yield { kind: 'partition', nodes: [node], from, until, direction };
  }
  if (nodes.length > 1)
    for (const at of nodes.keys()) yield { ...fault, nodes: nodes.toSpliced(at, 1) };
  const simplerKinds: FuzzedFault[] = FAULT_KINDS.slice(
    0,
    Math.min(FAULT_KINDS.indexOf(kind), FAULT_KINDS.indexOf('slow')),
  );
  for (const simpler of nodes.length > 0 ? simplerKinds : []) {
    if (kind === 'join') yield { kind: simpler, nodes, from: 0, until: from };
    else if (until !== undefined || simpler === 'crash')
      yield { kind: simpler, nodes, from, until };
  }
  if (fault.peer !== undefined) yield { ...fault, peer: undefined };
  if (fault.direction !== undefined) yield { ...fault, direction: undefined };
}

/** Lists a fault with one of its times rounded, by at most a second upward. */
function* roundTimes(fault: Fault): Iterable<Fault> {
  const { kind, from, until = Infinity, amount } = fault;
  const round = (time: number) =>
    [10_000, 1000, 100, 10]
      .filter((unit) => time % unit > 0)
      .flatMap((unit) => [time - (time % unit), time - (time % unit) + unit])
      .filter((rounder) => rounder < time + 1000);
  for (const time of [0, ...round(from)]) if (time < until) yield { ...fault, from: time };
  for (const time of round(until)) if (time > from) yield { ...fault, until: time };
  for (const time of kind === 'slow' ? round(amount!) : [])
    if (time > 0) yield { ...fault, amount: time };
}
