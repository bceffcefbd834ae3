import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { loadPluginFile } from '../../base/plugins/index.ts';
import { STRATEGY } from '../algorithms.ts';
import type { Strategy } from '../strategy.ts';
import { checkStrategy } from './conformance.ts';

const GOOD: Strategy = {
  summary: 'by degree',
  parameters: {
    low: { type: 'number', description: '', default: 1, minimum: 0 },
    side: { type: 'string', description: '', default: 'left', enum: ['left', 'right'] },
  },
  measures: ['degree'],
  weigh(view, parameters, out) {
    const { degree } = view.measures;
    for (let k = 0; k < view.degree; k++) out[k] = degree[k] + (parameters.low as number);
  },
};

let calls = 0;

// Changes to GOOD, and the one rule that each breaks.
const WRONG: [check: string, wrong: Partial<Strategy>][] = [
  ['weights finite', { weigh: each((k) => k / 0) }],
  ['weights finite', { weigh: each(() => Number.NaN) }],
  ['weights finite', { weigh: each(() => Number.MAX_VALUE) }],
  ['weights finite', { weigh: each((k, _, low) => (k + 1) / (low as number)) }],
  ['weights not negative', { weigh: each((k) => k - 1) }],
  ['weights not negative', { weigh: each((_, degree) => 20 - degree[0]) }],
  ['no neighbor forgotten', { weigh: (view, _, out) => void out.fill(1, 1, view.degree) }],
  ['no neighbor forgotten', { weigh: (view, _, out) => void out.fill(1, 0, view.degree & 255) }],
  ['writes within its neighbors', { weigh: (_view, _, out) => void out.fill(1) }],
  ['deterministic', { weigh: each(() => Math.random()) }],
  ['deterministic', { weigh: each(() => calls++) }],
  ['deterministic', { weigh: each((_, degree) => degree.reduce((a, b) => a + b)) }],
  ['measures listed', { measures: [] }],
  [
    'measures listed',
    {
      weigh: (view, p, out) => {
        GOOD.weigh(view, p, out);
        Reflect.get(view.measures, 'beauty');
      },
    },
  ],
  [
    'view unchanged',
    {
      weigh: (view, p, out) => {
        GOOD.weigh(view, p, out);
        view.measures.degree.sort().reverse();
      },
    },
  ],
  [
    'runs',
    {
      weigh: (view) => {
        Object.assign(view, { degree: 0 });
      },
    },
  ],
  [
    'runs',
    {
      weigh: (view, p, out) => {
        if (view.degree > 256 || p.side === 'right') throw new Error('too much');
        GOOD.weigh(view, p, out);
      },
    },
  ],
];

function each(
  weight: (k: number, degree: Float64Array, low: unknown) => number,
): Strategy['weigh'] {
  return (view, parameters, out) => {
    for (let k = 0; k < view.degree; k++) {
      out[k] = weight(k, view.measures.degree, parameters.low);
    }
  };
}

test('returns no findings for a valid strategy', () => {
  assert.equal(checkStrategy(GOOD), []);
});

test('reports exactly the broken rule', () => {
  for (const [check, wrong] of WRONG) {
    const findings = checkStrategy({ ...GOOD, ...wrong });
    assert.equal(
      findings.map((finding) => finding.check),
      [check],
      `${check}, ${wrong.weigh}`,
    );
    assert.match(findings[0].view, /neighbors?.*, low .*, side /);
    const fix =
      check === 'measures listed'
        ? /; (add it to the strategy's "measures" list|the measures are \w+)/
        : /must/;
    assert.match(findings[0].message, fix);
  }
});

test('accepts the example of a custom strategy', async () => {
  const file = new URL('../../../examples/strategies/low_degree.ts', import.meta.url);
  const { code: strategy } = await loadPluginFile(STRATEGY, fileURLToPath(file));
  assert.equal(checkStrategy(strategy), []);
  const out = new Float64Array(2);
  const measures = { degree: Float64Array.of(2, 4) } as never;
  strategy.weigh({ degree: 2, measures } as never, { power: 2 }, out);
  assert.equal([...out], [1 / 4, 1 / 16]);
});

const withHooks = (hooks) => ({
  ...GOOD,
  learning: { numbers: { told: 2, node: 2, neighbor: 1 }, ...hooks },
});

test('gives hooks arrays of the lengths that they have in a run', () => {
  const strategy = withHooks({
    begin({ node }) {
      node.kept.fill(1);
      node.keptForNeighbors.fill(1000);
    },
    tell: ({ node }, _, told) => void told.fill(Math.max(...node.lastMet, ...node.unanswered)),
    hear({ node }, _, k, told) {
      node.kept.subarray(0, 2).copyWithin(1, 0, 1);
      Float64Array.prototype.set.call(node.kept, structuredClone(told));
      node.keptForNeighbors[k] = node.neighbors.at(-1) + node.keptForNeighbors.length;
    },
  });
  assert.equal(checkStrategy(strategy), []);
});

test('reports a hook that writes or reads beyond an array', () => {
  const write = (array, index) => void Reflect.set(array, index, 1);
  for (const hooks of [
    { begin: ({ node }) => write(node.kept, 2) },
    { begin: ({ node }) => write(node.kept, 500) },
    { begin: ({ node, degree }) => write(node.keptForNeighbors, degree) },
    { begin: ({ node }) => write(node.kept.fill(0), 2) },
    { begin: ({ node }) => write(node.kept.subarray(1), 1) },
    { begin: ({ node }) => void node.kept.fill(1, 0, 3) },
    { begin: ({ node }) => void node.kept.copyWithin(2, 0, 1) },
    { tell: (_view, _, told) => write(told, 2) },
    { hear: ({ node }, _, k) => write(node.keptForNeighbors, k - 1) },
    { hear: ({ node }, _, k) => write(node.keptForNeighbors.subarray(2 * k, 2 * k + 2), 0) },
    { hear: ({ node }, _, _k, told) => node.kept.set([told[2] ?? 0]) },
  ]) {
    const found = checkStrategy(withHooks(hooks)).map((finding) => finding.check);
    assert.equal(found, ['writes within its arrays'], `${Object.values(hooks)}`);
  }
  const weigh = ({ degree, node }, _, out) => void out.fill(node.kept[2] ?? 1, 0, degree);
  assert.match(checkStrategy({ ...withHooks({}), weigh })[0].message, '"weigh" uses kept[2]');
});

test.run();
