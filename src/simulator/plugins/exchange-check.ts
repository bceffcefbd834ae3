/** Checks an exchange protocol by running it on eight nodes in the engine and monitoring its calls. */
import { deriveKey, sequence } from '../../base/random/index.ts';
import type { Learner } from '../../strategies/partners/learner.ts';
import { createHost } from '../engine/host.ts';
import type { HostConfiguration } from '../model/configuration.ts';
import { finalValue } from '../model/node/aggregate.ts';
import { PLAIN } from '../model/node/settings.ts';
import type { Aggregate, Protocol } from '../model/protocols/protocol.ts';
import { type CallRule, isSame, watchExchanges } from './exchange-watch.ts';
import { createTestGraph } from './timed-check.ts';

/** A rule that a protocol breaks. */
export interface ProtocolFinding {
  /** The broken rule. */
  readonly check: CallRule | 'synchronous rounds' | 'deterministic' | 'agreement' | 'mean kept';
  /** Describes the first case that breaks the rule. */
  readonly testCase: string;
  /** Describes what is wrong and what is expected. */
  readonly message: string;
}

/** The first problem found for each rule. */
type Problems = Map<ProtocolFinding['check'], string>;

interface Case {
  readonly name: string;
  readonly aggregate: Aggregate;
  readonly start: Float64Array;
  readonly schedule: 'ascending' | 'synchronous';
  readonly fanOut: number;
  /** The probability that a node skips sending a message, like a node that has lost interest in a rumor. */
  readonly silence: number;
}

const NODES = 8;
/** Enough rounds for protocols that need several messages for each change. */
const ROUNDS = 40;
/** The start values to test: all different, or a single informed node. */
const STARTS = {
  'different values': [31.7, 4.2, 88, 0.5, 59.9, 12.25, 97.1, 45],
  'one informed node': [1, 0, 0, 0, 0, 0, 0, 0],
} as const;

const NONDETERMINISTIC_MESSAGE =
  'the same exchanges give different values when they are repeated; the functions of the protocol must depend only on their arguments, and may read node.said only if the node has sent a message in this exchange';
const ORDER_DEPENDENT_MESSAGE =
  'the outcome depends on the order in which nodes send their messages; make sure that say() does not change state that the node uses for its next messages, or set supports.synchronous to false';

/** The largest spread of values that counts as agreement on a mean, as a fraction of the initial spread. */
const TOLERANCE = 1e-3;
const EXACT = 1e-6;
/** The largest change in a mean that can be due to rounding, as a fraction of the largest start value. */
const ROUNDING = 1e-9;

/**
 * Runs a protocol on a complete graph of eight nodes, with each aggregate and in each mode that it supports. Each case
 * runs twice. An empty result means that the protocol satisfies the `Protocol` contract, as far as these cases show.
 * The protocol's shape is checked by `loadPluginFile`, not here.
 *
 * @returns the first case that breaks each rule
 */
export async function checkProtocol(protocol: Protocol): Promise<ProtocolFinding[]> {
  const findings = new Map<ProtocolFinding['check'], ProtocolFinding>();
  for (const testCase of listCases(protocol)) {
    const isSynchronous = testCase.schedule === 'synchronous';
    const first = await runCase(protocol, testCase, 12345.678, false);
    const second = await runCase(protocol, testCase, -54321.5, isSynchronous);
    const problems: Problems = new Map([...second.problems, ...first.problems]);
    const isRepeated = first.useful === second.useful && isSame(first.values, second.values);
    if (problems.size === 0 && !isRepeated) {
      if (isSynchronous) problems.set('synchronous rounds', ORDER_DEPENDENT_MESSAGE);
      else problems.set('deterministic', NONDETERMINISTIC_MESSAGE);
    }
    // Check the final values only if there is no other problem, which would already explain a wrong result.
    if (problems.size === 0) checkValues(protocol, testCase, first.values, problems);
    for (const [check, message] of problems) {
      if (!findings.has(check)) findings.set(check, { check, testCase: testCase.name, message });
    }
  }
  return [...findings.values()];
}

function listCases({ aggregates, supports }: Protocol): Case[] {
  const plain = { schedule: 'ascending', fanOut: 1, silence: 0 } as const;
  const modes: Readonly<Record<string, Pick<Case, keyof typeof plain>>> = {
    'one after the other': plain,
    ...(supports.synchronous && { synchronous: { ...plain, schedule: 'synchronous' } }),
    ...(supports.fanOut && { 'three partners per turn': { ...plain, fanOut: 3 } }),
    ...(supports.interest && { 'silent nodes': { ...plain, silence: 0.25 } }),
  };
  return Object.entries(modes).flatMap(([mode, settings]) =>
    aggregates
      // Silent nodes model loss of interest in a rumor. That does not apply to computing a mean, so skip those cases.
      .filter((aggregate) => settings.silence === 0 || aggregate !== 'mean')
      .flatMap((aggregate) =>
        Object.entries(STARTS).map(([name, start]) => ({
          aggregate,
          start: Float64Array.from(start),
          ...settings,
          name: `${aggregate}, ${name}, ${mode}`,
        })),
      ),
  );
}

/**
 * Runs one test case. `filler` and `isReversed` are described in `Watch`. The returned `useful` is the number of
 * exchanges for which `isNews` was true. It is counted only with the synchronous schedule.
 */
async function runCase(protocol: Protocol, testCase: Case, filler: number, isReversed: boolean) {
  const { aggregate, start, schedule, silence } = testCase;
  const problems: Problems = new Map();
  const report = (rule: CallRule, problem: string) => {
    if (!problems.has(rule)) problems.set(rule, problem);
  };
  const random = sequence(deriveKey([1]));
  const noise = aggregate === 'mean' ? ROUNDING * Math.max(...start) : 0;
  let round = 1;
  let useful = 0;
  const watched = watchExchanges(protocol, {
    filler,
    isReversed,
    report,
    isSilent: () => silence > 0 && random() < silence,
    exchanged(isNews, change) {
      // After the first round of computing a mean, a real change may be too small to distinguish from rounding.
      const isClear = aggregate !== 'mean' || round === 1;
      if (schedule === 'synchronous') useful += Number(isNews);
      else if (change > noise && !isNews) {
        report(
          'news',
          'hear() changes node.value, but isNews() returns false for the same message',
        );
      } else if (change <= noise && isNews && isClear) {
        report('news', 'isNews() returns true, but hear() does not change node.value');
      }
    },
  });
  const host = createHost();
  await host.configure(createConfiguration(watched, testCase, random));
  try {
    await host.reset(1);
    for (; round <= ROUNDS; round++) await host.runRound(round);
  } catch (thrown) {
    report(
      'runs',
      `the protocol throws "${thrown}"; it must accept every message that another node can send`,
    );
  }
  return { values: await host.values(), useful, problems };
}

/**
 * Creates the host configuration for a test case. Partners are drawn with `random`, and the neighbor weights are set so
 * that the engine picks exactly those partners. Do not change the sequence of partners, because that could change
 * whether a slowly converging protocol passes the check.
 */
function createConfiguration(
  protocol: Protocol,
  { aggregate, start, schedule, fanOut }: Case,
  random: () => number,
): HostConfiguration {
  const learner: Learner = {
    piggybackLength: 0,
    state: {},
    ranks: null,
    begin() {},
    call() {},
    piggyback() {},
    receive() {},
    weigh(node, _value, _round, weights) {
      const places = new Set<number>();
      while (places.size < fanOut) {
        const partner = (node + 1 + Math.floor(random() * (NODES - 1))) % NODES;
        places.add(partner > node ? partner - 1 : partner);
      }
      weights.fill(0);
      // Each weight is so much larger than the next that the partners are picked in this order.
      for (const [rank, place] of [...places].entries()) weights[place] = 1e-20 ** rank;
    },
  };
  const origin = { ...PLAIN.origin, fanOut, protocol: { name: 'checked', file: '', sha256: null } };
  return {
    graph: createTestGraph(NODES, () => true),
    graphWords: [NODES],
    seed: 1,
    aggregate,
    schedule,
    weights: null,
    memory: 'none',
    priorPartnerFactor: 1,
    tolerance: 0,
    redraw: 'run',
    start: { kind: 'values', values: start },
    behavior: { ...PLAIN, origin, protocol, fanOut, createLearner: () => learner },
  };
}

/** Checks that all nodes agree on the aggregate at the end of a case. */
function checkValues(
  { keepsMean = false }: Protocol,
  { aggregate, start }: Case,
  values: Float64Array,
  problems: Problems,
): void {
  const low = Math.min(...values);
  const high = Math.max(...values);
  const expected = finalValue(aggregate, start);
  if (aggregate !== 'mean') {
    if (low === expected && high === expected) return;
    problems.set(
      'agreement',
      `after many rounds, the values range from ${low} to ${high}; they must all equal the ${aggregate} of the start values, which is ${expected}`,
    );
    return;
  }
  const width = Math.max(...start) - Math.min(...start);
  if (high - low > TOLERANCE * width) {
    problems.set(
      'agreement',
      `after many rounds, the values still range from ${low} to ${high}; they must converge to a common value`,
    );
  } else if (keepsMean && Math.abs(low - expected) > EXACT * width) {
    problems.set(
      'mean kept',
      `the nodes agree on ${low}, but the mean of their start values is ${expected}; make the protocol preserve the mean, or remove keepsMean`,
    );
  }
}
