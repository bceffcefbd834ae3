import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { render } from '../../base/errors/index.ts';
import { spellFlag } from '../model/notation/to-flags.ts';
import { simulationSpec } from '../model/settings.ts';
import { openStrategies } from '../plugins/index.ts';
import { parseRequest } from '../requests/parse-request.ts';
import { parseResources } from '../requests/resources.ts';
import { fileOrderNotices } from './notices.ts';
import { planOne } from './plan.fixture.ts';
import { planResources } from './plan-resources.ts';

const strategies = openStrategies();

async function warningsOf(spec: object, edges = '0 1\n1 2\n'): Promise<readonly string[]> {
  const files = [{ name: 'g.txt', content: new TextEncoder().encode(edges) }];
  const { graphs } = await parseResources(files, 1e6);
  const full = simulationSpec.parse({ graphSelector: { matchLabels: {} }, ...spec });
  const simulation = { name: 's', spec: full, place: 'here' };
  const { warnings } = await planOne(simulation, graphs, strategies, 1);
  return warnings.map((warning) => render(warning, spellFlag));
}

const TWICE = 'are duplicates, and give the same runs again';
const weighted = { algorithm: 'betweenness_weighted_memory', favor: 'inside' };
const BLIND_PUSH = {
  start: 'source',
  protocol: 'push',
  interest: { after: 'blind', by: 'counter', k: 1 },
};

const CASES: [spec: object, ...warnings: string[]][] = [
  [{}],
  [{ runningFor: 5, start: 'source', interest: {} }],
  [
    { runningFor: 5, start: 'source', interest: {}, protocol: 'push' },
    's: --running-for 5 is a cold start here, since with push and --interest, a node calls nobody until it has the rumor',
  ],
  [
    { ...BLIND_PUSH, fanOut: 3 },
    's: --fan-out above 1 has no effect, since with --interest blind,counter,1, a node loses interest after 1 partner: to let it tell all partners of its turn, use --schedule synchronous',
  ],
  [BLIND_PUSH],
  [{ ...BLIND_PUSH, fanOut: 3, schedule: 'synchronous' }],
  [{ ...BLIND_PUSH, fanOut: 3, protocol: 'push-pull' }],
  [{ ...BLIND_PUSH, fanOut: 3, interest: { after: 'blind', by: 'counter', k: 3 } }],
  [{ ...BLIND_PUSH, fanOut: 3, interest: { after: 'blind', by: 'coin', k: 2 } }],
  [{ ...BLIND_PUSH, fanOut: 3, interest: { after: 'feedback', by: 'counter', k: 1 } }],
  [{ aggregate: 'mean', tolerance: 0.1 }],
  [{ tolerance: 0.1 }, 's: --tolerance has no effect, since --aggregate is "minimum", not "mean"'],
  [
    { until: { among: 'all' }, faults: { crash: { count: 1, at: 2 } } },
    's: --until waits for all nodes to agree, but crashed nodes never recover, so runs may never converge: remove it, or set spec.faults.crash.recover of a Simulation file',
  ],
  [{ until: { among: 'all' }, faults: { crash: { count: 1, at: 2, recover: 3 } } }],
  [{ redraw: 'run' }],
  [{ redraw: 'run', start: 'source' }],
  ...[{ start: 'numbers' }, { start: 'source', source: '1' }].map((start): [object, string] => [
    { redraw: 'run', ...start },
    's: --redraw run has no effect, since neither the start values nor the source is random',
  ]),
  [{ ...weighted, factor: [1, 2], weightingParamA: [0.5, 1] }],
  [{ ...weighted, factor: [2], weightingParamA: [0, 1], priorPartnerFactor: [0, 1] }],
  [
    { ...weighted, factor: [1, 2, 4], weightingParamA: [0, 1], priorPartnerFactor: [0, 1] },
    's: --factor has no effect if --weighting-param-a is 0: its values 1, 2, 4 then give the same runs',
  ],
  [{ ...weighted, factor: [3, 2, 3] }, `s: 1 of 3 combinations of parameters ${TWICE}`],
  [
    { algorithm: 'default_memory', priorPartnerFactor: [1, 1] },
    `s: 1 of 2 combinations of parameters ${TWICE}`,
  ],
];

test('names exactly the fields that have no effect', async () => {
  for (const [spec, ...expected] of CASES) assert.equal(await warningsOf(spec), expected);
});

test('warns if the source is a keyword and also the name of a node', async () => {
  const spec = { start: 'source', source: 'random', orderNodes: 'name' };
  assert.equal(await warningsOf(spec, 'a random\n'), [
    'g: the source "random" is a keyword, so it does not select the node with this name',
  ]);
  assert.equal(await warningsOf({ ...spec, source: 'a' }, 'a random\n'), []);
});

test('explains the order of nodes once for all graphs', async () => {
  const texts = ['a b', 'b c', '0 1', 'c d', 'd e', 'e f'];
  const files = texts.map((edge, i) => ({ name: `g${i}.txt`, content: Buffer.from(edge) }));
  const { graphs } = await parseResources(files, 1e6);
  const spec = simulationSpec.parse({ graphSelector: { matchLabels: {} } });
  const plan = await planOne({ name: 's', spec, place: 'here' }, graphs, strategies, 1);
  assert.equal(plan.warnings, []);
  assert.equal(fileOrderNotices([plan]), []);
  const notices = fileOrderNotices([plan, plan]);
  assert.is(notices.length, 1);
  assert.match(
    render(notices[0], spellFlag),
    /^g0, g1, g3 and 2 more graphs: nodes take turns in the order in which/,
  );
});

test('values that are reported as equivalent give the same weights', async () => {
  const { strategy } = await strategies.load('betweenness_weighted');
  const measures = { sameCommunity: [1, 0, 1], betweenness: [0.3, 0.5, 0.1] };
  const view = { degree: 3, measures } as never;
  const [one, other] = [1, 7].map((factor) => {
    const out = new Float64Array(3);
    strategy.weigh(view, { factor, favor: 'inside', weightingParamA: 0 }, out);
    return out;
  });
  assert.equal(one, other);
});

test('a command says once if faults raise the default number of items far above the usual', async () => {
  const notices = async (fields: object, lists = {}) => {
    const spec = simulationSpec.parse({ nodes: 100, protocol: 'flood', ...fields });
    const resources = { graphs: [], simulations: [{ name: 's', spec, place: 'here' }] };
    const request = parseRequest(lists);
    const { warnings, problems } = await planResources({ resources, strategies, request });
    assert.equal(problems, []);
    return warnings.map((warning) => render(warning, spellFlag)).join('\n');
  };
  const faults = { rollingRestart: { at: '10s' } };
  const MANY = /^each run has 1,?214 items instead of the usual 20, .* raise --item-interval$/m;
  assert.match(await notices({ faults }), MANY);
  assert.match(await notices({ faults }, { protocol: ['flood', 'swim'] }), MANY);
  assert.match(await notices({ faults }, { itemInterval: ['3s', '1min'] }), 'has up to 1');
  for (const fields of [
    {},
    { faults, nodes: 12 },
    { faults, items: 2000 },
    { faults, itemInterval: '1min' },
    { faults, protocol: 'swim' },
  ])
    assert.is(await notices(fields), '');
});

test.run();
