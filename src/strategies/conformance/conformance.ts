import type { Measure, Strategy, View } from '../strategy.ts';
import { MEASURES } from '../strategy.ts';
import { describeUndeclared } from '../undeclared.ts';
import { createStrategyCases, type StrategyCase } from './conformance-cases.ts';
import { simulateLearning } from './conformance-learning.ts';

/** A rule that a strategy violates. */
export interface StrategyFinding {
  /** The violated rule. */
  readonly check:
    | 'runs'
    | 'weights finite'
    | 'weights not negative'
    | 'no neighbor forgotten'
    | 'writes within its neighbors'
    | 'deterministic'
    | 'measures listed'
    | 'view unchanged'
    | 'numbers finite'
    | 'writes within its arrays';
  /** Describes the first example node and parameter values that violate the rule. */
  readonly view: string;
  /** Describes what is wrong and what is expected. */
  readonly message: string;
}

type Check = StrategyFinding['check'];

/**
 * Sentinel values for the array entries that a strategy must not read. Each test case runs twice, with different
 * sentinels. If a strategy reads such an entry, the two results differ, which reveals the mistake.
 */
interface Fill {
  readonly out: number;
  readonly beyond: number;
}

/** The number of guard entries appended to the measures and to `out`. A strategy must not read or write them. */
const GUARD_LENGTH = 8;

const FIRST: Fill = { out: Number.NaN, beyond: 12345.678 };
const SECOND: Fill = { out: -54321.5, beyond: 0.25 };

interface Outcome {
  readonly out: Float64Array;
  /** Every value that the `learning` hooks wrote. */
  readonly learned: readonly number[];
  readonly problems: ReadonlyMap<Check, string>;
}

/**
 * Tests a strategy on small example nodes, with its default parameters and with extreme parameter values. All cases run
 * twice, the second time in reverse order. An empty result means that the strategy meets the contract of `Strategy` in
 * all of these cases. This function does not check that the object has the fields of a strategy; `loadPluginFile` does
 * that.
 *
 * @returns for each violated rule, the first case that violates it
 */
export function checkStrategy(strategy: Strategy): StrategyFinding[] {
  const cases = createStrategyCases(strategy);
  const first = cases.map((testCase) => attempt(strategy, testCase, FIRST));
  const second = cases
    .toReversed()
    .map((testCase) => attempt(strategy, testCase, SECOND))
    .reverse();

  const findings = new Map<Check, StrategyFinding>();
  cases.forEach((testCase, t) => {
    const problems = [
      ...first[t].problems,
      ...second[t].problems,
      ...compare(testCase.node.degree, first[t], second[t]),
    ];
    for (const [check, message] of problems) {
      if (!findings.has(check)) findings.set(check, { check, view: testCase.name, message });
    }
  });
  return [...findings.values()];
}

/** Calls `weigh` once, with newly allocated arrays. */
function attempt(strategy: Strategy, testCase: StrategyCase, fill: Fill): Outcome {
  const { node, parameters, exchanges } = testCase;
  const problems = new Map<Check, string>();
  const given: Partial<Record<Measure, Float64Array>> = {};
  for (const measure of strategy.measures) {
    given[measure] = padded(node.measures[measure], fill.beyond);
  }
  const measures = new Proxy(Object.freeze(given), {
    get(target, key) {
      if (key in target || typeof key === 'symbol') return Reflect.get(target, key);
      problems.set('measures listed', describeUndeclared('weigh', 'measures', key));
      // Return the measure even though the strategy did not declare it. Returning undefined would cause further errors,
      // and those would be reported too.
      return MEASURES.includes(key as Measure)
        ? padded(node.measures[key as Measure], fill.beyond)
        : undefined;
    },
  }) as View['measures'];
  const [attributes, edgeAttributes] = [strategy.attributes, strategy.edgeAttributes].map(
    (names = []) =>
      Object.fromEntries(names.map((name) => [name, padded(node.measures.degree, fill.beyond)])),
  );
  const seen = { degree: node.degree, measures, attributes, edgeAttributes };
  const { learning } = strategy;
  const report = (check: Check, message: string) => void problems.set(check, message);
  const learned =
    learning && simulateLearning({ ...strategy, learning }, parameters, seen, exchanges, report);
  const kept = () => [...(learned?.node.kept ?? []), ...(learned?.node.keptForNeighbors ?? [])];
  const keptBefore = kept();
  const out = new Float64Array(node.degree + GUARD_LENGTH).fill(fill.out);
  try {
    const view = Object.freeze({ ...seen, node: learned?.node }) as View;
    strategy.weigh(view, Object.freeze({ ...parameters }), out);
  } catch (thrown) {
    problems.set(
      'runs',
      `the function "weigh" throws "${thrown}"; it must not throw for any valid "view" argument`,
    );
  }
  if (kept().some((value, i) => !Object.is(value, keptBefore[i]))) {
    problems.set(
      'view unchanged',
      'the function "weigh" changes "kept" or "keptForNeighbors"; only the functions "begin" and "hear" may modify these arrays',
    );
  }
  for (const measure of strategy.measures) {
    if (!same(given[measure]!, padded(node.measures[measure], fill.beyond))) {
      problems.set(
        'view unchanged',
        `the function "weigh" changes "${measure}"; it must write only to "out", the array of weights`,
      );
    }
  }
  for (const [name, values] of [attributes, edgeAttributes].flatMap(Object.entries)) {
    if (!same(values, padded(node.measures.degree, fill.beyond))) {
      problems.set(
        'view unchanged',
        `the function "weigh" changes "${name}"; it must write only to "out", the array of weights`,
      );
    }
  }
  if (!out.subarray(node.degree).every((value) => Object.is(value, fill.out))) {
    problems.set(
      'writes within its neighbors',
      `the function "weigh" writes beyond out[${node.degree - 1}]; it must write only to out[0] .. out[view.degree - 1]`,
    );
  }
  return { out, learned: learned?.numbers ?? [], problems };
}

/** Validates and compares the weights from two calls. Reports nothing if either call threw. */
function compare(degree: number, first: Outcome, second: Outcome): Map<Check, string> {
  const problems = new Map<Check, string>();
  if (first.problems.has('runs') || second.problems.has('runs')) return problems;
  if (first.learned.some((value, i) => !Object.is(value, second.learned[i]))) {
    problems.set(
      'deterministic',
      'the values that nodes store or send differ when the same exchanges are repeated; these values must depend only on the arguments of the learning functions',
    );
    return problems;
  }
  let sum = 0;
  for (let k = 0; k < degree; k++) {
    const weight = first.out[k];
    sum += weight;
    if (Number.isNaN(weight) && second.out[k] === SECOND.out) {
      problems.set(
        'no neighbor forgotten',
        `out[${k}] is not written; every neighbor must have a weight`,
      );
    } else if (!Number.isFinite(weight)) {
      problems.set('weights finite', `out[${k}] is ${weight}; it must be a finite number`);
    } else if (weight < 0) {
      problems.set('weights not negative', `out[${k}] is ${weight}; it must be at least 0`);
    } else if (!Object.is(weight, second.out[k])) {
      problems.set(
        'deterministic',
        `out[${k}] is ${weight}, but ${second.out[k]} when "weigh" is called again; the weight must depend only on the parameters and on the first view.degree entries of the view's arrays, not on other calls or random numbers`,
      );
    }
  }
  if (problems.size === 0 && !Number.isFinite(sum)) {
    problems.set('weights finite', 'the weights add up to Infinity; their sum must be finite');
  }
  return problems;
}

function padded(values: Float64Array, beyond: number): Float64Array {
  const array = new Float64Array(values.length + GUARD_LENGTH).fill(beyond);
  array.set(values);
  return array;
}

function same(a: Float64Array, b: Float64Array): boolean {
  return a.every((value, k) => Object.is(value, b[k]));
}
