import type { CallRule } from './conformance-play.ts';
import { type ProtocolCase, playCase, type Variant } from './conformance-play.ts';
import type { Aggregate, Protocol } from './protocol.ts';

/** A rule that a protocol breaks. */
export interface ProtocolFinding {
  /** The broken rule. */
  readonly check: CallRule | 'deterministic' | 'agreement' | 'mean kept';
  /** Describes the first case that breaks the rule. */
  readonly testCase: string;
  /** Describes what is wrong and what is expected. */
  readonly message: string;
}

/** Start values: different ones, and one informed node among others. */
const STARTS = {
  'different values': [31.7, 4.2, 88, 0.5, 59.9, 12.25, 97.1, 45],
  'one informed node': [1, 0, 0, 0, 0, 0, 0, 0],
} as const;

/** Each case is played twice. */
const VARIANTS: readonly Variant[] = [
  { filler: 12345.678, isReversed: false },
  { filler: -54321.5, isReversed: true },
];
const CHANGING =
  'the same exchanges give other values when they are repeated; the protocol must depend only on what its functions are given, and may read said only if the node has spoken';
const ORDERED =
  'the outcome depends on the order in which nodes speak; say must not change numbers that a node keeps for its next messages, or set supports.synchronous to false';

/** Differences to a mean that count as agreement, as a share of the differences at the start. */
const TOLERANCE = 1e-3;
const EXACT = 1e-6;

/**
 * Lets eight nodes, which all know each other, use a protocol with each aggregate and in each way that it supports. Each
 * case runs twice. No findings mean that the protocol keeps the contract of Protocol, as far as these cases show. The
 * protocol's shape is not checked here: loadPluginFile does that.
 *
 * @returns the first case that breaks each rule
 */
export function checkProtocol(protocol: Protocol): ProtocolFinding[] {
  const findings = new Map<ProtocolFinding['check'], ProtocolFinding>();
  for (const testCase of casesOf(protocol)) {
    const [first, second] = VARIANTS.map((variant) => playCase(protocol, testCase, variant));
    const problems = new Map<ProtocolFinding['check'], string>([
      ...second.problems,
      ...first.problems,
    ]);
    const isSame =
      first.useful === second.useful &&
      first.values.every((value, node) => Object.is(value, second.values[node]));
    if (problems.size === 0 && !isSame) {
      if (testCase.isSynchronous) problems.set('synchronous rounds', ORDERED);
      else problems.set('deterministic', CHANGING);
    }
    // Other problems explain a wrong result.
    if (problems.size === 0) checkValues(protocol, testCase, first.values, problems);
    for (const [check, message] of problems) {
      if (!findings.has(check)) findings.set(check, { check, testCase: testCase.name, message });
    }
  }
  return [...findings.values()];
}

function casesOf({ aggregates, supports }: Protocol): ProtocolCase[] {
  const plain = { isSynchronous: false, fanOut: 1, isQuiet: false };
  const ways: Readonly<Record<string, Omit<ProtocolCase, 'name' | 'aggregate' | 'start'>>> = {
    'one after the other': plain,
    ...(supports.synchronous && { synchronous: { ...plain, isSynchronous: true } }),
    ...(supports.fanOut && { 'three partners per turn': { ...plain, fanOut: 3 } }),
    ...(supports.interest && { 'silent nodes': { ...plain, isQuiet: true } }),
  };
  return Object.entries(ways).flatMap(([way, settings]) =>
    aggregates
      // Nodes lose interest only in a rumor, which a mean is not.
      .filter((aggregate) => !settings.isQuiet || aggregate !== 'mean')
      .flatMap((aggregate) =>
        Object.entries(STARTS).map(([name, start]) => ({
          ...{ aggregate, start, ...settings },
          name: `${aggregate}, ${name}, ${way}`,
        })),
      ),
  );
}

/** Checks the values after a case: all nodes agree on the aggregate. */
function checkValues(
  { keepsMean = false }: Protocol,
  { aggregate, start }: ProtocolCase,
  values: Float64Array,
  problems: Map<ProtocolFinding['check'], string>,
): void {
  const [low, high] = [Math.min(...values), Math.max(...values)];
  const expected = aggregateOf(aggregate, start);
  if (aggregate !== 'mean') {
    if (low === expected && high === expected) return;
    problems.set(
      'agreement',
      `after many rounds, the values are ${low} to ${high}; all must be the ${aggregate}, ${expected}`,
    );
    return;
  }
  const width = Math.max(...start) - Math.min(...start);
  if (high - low > TOLERANCE * width) {
    problems.set(
      'agreement',
      `after many rounds, the values are still ${low} to ${high}; they must approach each other`,
    );
  } else if (keepsMean && Math.abs(low - expected) > EXACT * width) {
    problems.set(
      'mean kept',
      `the nodes agree on ${low}, but the mean of their start values is ${expected}; correct it, or remove keepsMean`,
    );
  }
}

function aggregateOf(aggregate: Aggregate, values: readonly number[]): number {
  if (aggregate === 'minimum') return Math.min(...values);
  if (aggregate === 'maximum') return Math.max(...values);
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}
