/** Every interface reads a request alike: it plans the same simulations, or rejects the same field for the same reason. */
import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { flattenPaths, nestPaths } from '../simulator/model/notation/lists.ts';
import { toFlags } from '../simulator/model/notation/to-flags.ts';
import { toYaml } from '../simulator/requests/to-yaml.ts';
import { INTERFACES, planArguments, planFile } from './interfaces.fixture.ts';
import { formatLineupCommands } from './web-ui/web/views/ask/command-lines.ts';
import { parseQuestionInput } from './web-ui/web/views/ask/question-input.ts';
import { createLineup, QUESTIONS } from './web-ui/web/views/ask/questions.ts';

const BASE = { nodes: 8, repetitions: 2, seed: 1 };
const ROUNDS = { maxRounds: 20 };
const EXCHANGES = { latency: '10ms', duration: '2s' };
const BROADCASTS = { protocol: 'flood', items: 2, itemInterval: '100ms', duration: '2s' };

/** Values of settings, by path, that are valid in some kind of simulation. */
const VALID = {
  nodes: [10, [8, 10]],
  seed: [7, [1, 2], '1..2'],
  name: ['mine'],
  algorithm: ['default_memory', ['default', 'weighted_factor']],
  factor: [2, [1, 2]],
  favor: ['outside', ['inside', 'outside']],
  protocol: ['push', 'gossipsub', ['push', 'pull'], ['flood', 'push-pull']],
  'parameters.d': [4, [4, 6], '4..5'],
  aggregate: ['mean', ['minimum', 'maximum']],
  fanOut: [2, [1, 2], '1..2'],
  schedule: ['asynchronous', ['ascending', 'shuffled']],
  start: ['source', ['random', 'source']],
  source: [3, 'max-degree', ['1', '2']],
  redraw: ['run', 'graph'],
  communities: ['louvain', ['louvain']],
  interest: [{ after: 'blind', by: 'coin', k: 2 }, { k: [1, 2] }],
  until: [{ fixed: 4 }, { coverage: [0.5, 0.9] }, [{ among: 'all' }, { rounds: 2 }]],
  jitter: ['1ms', ['0ms', '0.002s']],
  upload: ['20Mbit', ['1Mbit', 'unlimited']],
  'faults.loss': [0, 0.1, [0, 0.1]],
  'faults.crash': [
    0,
    { count: 0, at: 2 },
    { count: 1, at: 2 },
    { share: 0.25, at: '1s' },
    { count: [1, 2], at: 2 },
    { count: '0..1', at: ['0s', '1s'] },
    [{ count: 1, at: 2, recover: 3 }, { rate: 0.01 }],
  ],
  'faults.partition': [{ count: 0 }, { share: [0, 0.5], from: 1, until: 3 }],
  'faults.slow': [{ count: 1, delay: '5ms' }],
  'faults.leave': [
    { count: [0, 1], at: '1s' },
    { count: 2, at: '0s', until: '1s', grace: '100ms' },
  ],
  'faults.rollingRestart': [
    { at: '1s', wait: ['0s', '1s'] },
    { count: 4, at: '0s', batch: 2, leave: true },
    { at: '0s', batch: ['25%', '3..4'], stagger: ['0s', '2s'], leave: true, grace: '0s' },
  ],
  'faults.join': [{ count: 1, at: '1s', contact: 0 }],
  'faults.schedule': [
    [{ restart: { count: 1, from: '0s', until: '1s' } }],
    [
      { loss: { probability: [0, 0.3], from: '0s' } },
      { crash: { count: 1, at: '1s' } },
      { crash: { where: 'name=0', at: '0s', until: '1s' } },
    ],
  ],
};

/** Values that are never valid. */
const INVALID = {
  nodes: [1, 'many'],
  seed: [-1, [], [1, 1], '1..2?'],
  repetitions: [0, [2, 3]],
  name: ['Not a name'],
  algorithm: ['defualt', [], ['default', 'default']],
  factor: [0, [1, -1]],
  protocol: ['flod'],
  'parameters.size': [1],
  fanOut: [0, 1.5, [1, 'two']],
  fanout: [2],
  loss: [0.1],
  schedule: ['late'],
  jitter: ['much', 5],
  interest: [{ after: 'soon', by: 'coin', k: 1 }, { kk: 1 }],
  until: [{ coverage: 2 }],
  'faults.loss': [1, [0, -0.1]],
  'faults.los': [0.1],
  'faults.crash': [0.5, { count: 1, at: 0 }, { cuont: 1, at: 2 }, { count: 99, at: 2 }],
  'faults.partition': [{ count: 1, from: 1 }],
  'faults.rollingRestart': [{ at: '1s', batch: 0 }],
  'faults.schedule': [[{ restart: { count: 1, from: '1s' } }], [{ restrat: {} }], [{}]],
};

const isList = (value) => Array.isArray(value) || /^\d+\.\.\d/.test(value);
const some = (test) => (settings) => Object.entries(flattenPaths(settings)).some(test);

/** The deliberate differences, which are all released. An interface is not compared on a request that matches. */
const DIFFERENCES = [
  {
    why: 'a list of sources is the publishers of one simulation, as in a resource, and not a sweep',
    of: ['simulate', 'compare', 'form'],
    matches: ({ source }) => Array.isArray(source),
  },
  {
    why: 'a resource is one simulation, so it has no lists',
    of: ['resource'],
    matches: some(([, value]) => isList(value)),
  },
  {
    why: 'a resource may have unused parameter fields, as files of the original Python implementation do',
    of: ['resource'],
    matches: ({ factor, favor }) => (factor ?? favor) !== undefined,
  },
  {
    why: 'flags have no level above the faults, so --loss is never misplaced',
    of: ['flags'],
    matches: ({ loss }) => loss !== undefined,
  },
  {
    why: 'the form has one check box for each algorithm',
    of: ['form'],
    matches: ({ algorithm }) => Array.isArray(algorithm) && algorithm[0] === algorithm[1],
  },
  {
    why: 'the fields of the form take lists of words and numbers, which cannot be empty',
    of: ['form'],
    matches: some(([, value]) => /object|^$/.test(value)),
  },
];

/**
 * The same field as other interfaces name it. A resource names the unknown field and the item of a list, where the
 * others name what contains it.
 */
const isSameField = (name, field, expected) =>
  field === undefined ||
  field === expected ||
  (name === 'resource' && (expected === null || field?.startsWith(expected)));

async function assertParity(settings, seen = {}) {
  const expected = await INTERFACES.study(settings);
  for (const [name, plan] of Object.entries(INTERFACES)) {
    if (DIFFERENCES.some(({ of, matches }) => of.includes(name) && matches(settings))) continue;
    const found = await plan(settings);
    if (found === null) continue;
    const context = `${name} and study: ${JSON.stringify({ settings, found, expected }, null, 1)}`;
    if ('ids' in expected) assert.equal(found.ids, expected.ids, context);
    else {
      const isExpected = ({ field, reason }) =>
        expected.problems.some(
          (problem) =>
            isSameField(name, field, problem.field) && [undefined, problem.reason].includes(reason),
        );
      assert.ok(found.problems && isExpected(found.problems[0]), context);
    }
    const key = `${name} ${'ids' in found ? 'accepts' : 'rejects'}`;
    seen[key] = (seen[key] ?? 0) + 1;
  }
}

const entryOf = (values) =>
  fc.constantFrom(
    ...Object.entries(values).flatMap(([path, all]) => all.map((value) => [path, value])),
  );
const requests = (invalid) =>
  fc
    .tuple(
      fc.constantFrom(ROUNDS, EXCHANGES, BROADCASTS),
      fc.array(entryOf(VALID), { minLength: 1, maxLength: 3 }),
      fc.array(entryOf(INVALID), { minLength: invalid, maxLength: invalid }),
    )
    .map(([kind, valid, wrong]) =>
      nestPaths({ ...BASE, ...kind, ...Object.fromEntries([...valid, ...wrong]) }),
    );

for (const [title, faults] of Object.entries({
  'a mistyped fault': { los: 0.1 },
  'a crash count of 0': { crash: { count: 0, at: 2 } },
  'a list of losses': { loss: [0, 0.1] },
  'a list of crash counts': { crash: { count: [1, 2], at: 2 } },
})) {
  test(`all interfaces agree on ${title}`, () => assertParity({ ...BASE, faults }));
}

test('all interfaces agree on random requests', async () => {
  const seen = {};
  for (const settings of [
    ...fc.sample(requests(0), { seed: 1, numRuns: 120 }),
    ...fc.sample(requests(1), { seed: 1, numRuns: 80 }),
  ])
    await assertParity(settings, seen);
  for (const name of Object.keys(INTERFACES)) {
    for (const key of [`${name} accepts`, `${name} rejects`]) assert.ok(seen[key] >= 10, key);
  }
});

test('the interfaces keep their defaults for repetitions and the seed', async () => {
  const idsOf = async (name, settings) => (await INTERFACES[name]({ nodes: 8, ...settings })).ids;
  for (const name of ['flags', 'study', 'simulate', 'compare', 'server', 'resource']) {
    const defaults = { repetitions: name === 'resource' ? 1 : 30 };
    assert.equal(await idsOf(name, { seed: 1 }), await idsOf('flags', { seed: 1, ...defaults }));
    const first = await idsOf(name, {});
    const second = await idsOf(name, {});
    assert.is(
      `${first}` === `${second}`,
      name === 'study',
      `only a study has a fixed seed: ${name}`,
    );
  }
});

test('a request that is formatted as a command has the same ids', async () => {
  const checked = { flags: 0, files: 0 };
  for (const settings of fc.sample(requests(0), { seed: 2, numRuns: 300 })) {
    const { flags, rest } = toFlags(settings);
    const needsFile = Object.keys(rest).length > 0;
    const { ids } = await INTERFACES.server(settings);
    if (ids === undefined || DIFFERENCES[1].matches(rest)) continue;
    const found = await (needsFile
      ? planFile(toYaml([{ name: 'rest', spec: { nodes: 8, ...rest } }]), flags)
      : planArguments(flags));
    assert.equal(found, { ids }, JSON.stringify(settings));
    checked[needsFile ? 'files' : 'flags']++;
  }
  assert.ok(checked.flags >= 80, JSON.stringify(checked));
});

test("a question's commands have the ids of its simulations", async () => {
  for (const [name, query] of [
    ['crash', 'loss=5&suspicionMult=2'],
    ['crash', 'preset=lan,wan'],
    ['broadcast', 'loss=10&mesh=4'],
    ['broadcast', 'protocol=push-pull&latency=5,50'],
  ]) {
    const question = QUESTIONS[name];
    const input = parseQuestionInput(question.settings, new URLSearchParams(`nodes=5&${query}`));
    const lineup = createLineup(question, input);
    const idsOf = async (all, plan) => {
      const ids = [];
      for (const one of all) ids.push(...(await plan(one)).ids);
      return ids.sort();
    };
    assert.equal(
      await idsOf(formatLineupCommands(lineup), (line) => planArguments(line.split(' ').slice(2))),
      await idsOf(lineup.sides, ({ options }) => INTERFACES.simulate(options)),
      query,
    );
  }
});

test.run();
