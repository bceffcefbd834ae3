/** If one input of a stored simulation changes, the two are either not ranked, or the answer names that input. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { needs } from '../../../base/needs.fixture.ts';
import { slow } from '../../../base/slow.fixture.ts';
import { splitCamelCase } from '../../../base/text/index.ts';
import {
  appliesIn,
  resolveDefault,
  settingsWhere,
  unwrapSchema,
} from '../../../simulator/model/settings.ts';
import { floodModule } from '../../../simulator/programs/programs.fixture.ts';
import { gossip, inFolder } from '../command.fixture.ts';

/** A ring with chords, in which `edits` replace the attributes of the first node or of the first edge. */
function graphFile({ node = {}, edge = {} } = {}) {
  const ids = [0, 1, 2, 3, 4, 5, 6, 7];
  const nodes = ids.map((id) => ({
    id,
    upload: '10Mbit',
    class: id % 2 ? 'odd' : 'even',
    community: id >> 2,
    pace: 1,
    ...(id === 0 && node),
  }));
  const links = ids.flatMap((id) =>
    [1, 3].map((step) => ({
      source: id,
      target: (id + step) % 8,
      weight: 1,
      ...(id + step === 1 && edge),
    })),
  );
  return JSON.stringify({ nodes, links });
}

const strategyFile = (weight) =>
  `export default { summary: 'x', parameters: {}, measures: [], edgeAttributes: ['weight'], weigh(view, parameters, out) { out.fill(${weight}); } };`;
const protocolFile = (bytes) => `export default {
  summary: 'x',
  publish(node, item) { for (const peer of node.neighbors()) node.send(peer, item, ${bytes}); },
  receive(node, from, item) {
    if (node.deliver(item, from)) for (const peer of node.neighbors()) node.send(peer, item, ${bytes});
  },
};`;
const FILES = {
  'net.json': graphFile(),
  'sites.csv': 'from,to,ms\na,b,40\n',
  'nodes.csv': 'count,upload\n8,10Mbit\n',
  'strategies/mine.js': strategyFile(1),
  'protocols/relay.js': protocolFile(10),
  'protocols/program.wasm': await floodModule(),
};

/** For each mode, a spec, and a second change that must not hide the first. */
const MODES = {
  rounds: [{}, { protocol: 'push' }],
  exchanges: [{ latency: '10ms' }, { protocol: 'push' }],
  broadcasts: [{ protocol: 'flood', items: 2 }, { protocol: 'plumtree' }],
};
/** The settings that may differ without being named, and those that do not change a simulated run by themselves. */
const FREE = [
  'seed',
  'repetitions',
  'visualize',
  'simulationProperties',
  'live',
  'measurement',
  'orderNodes',
  'connect',
  'latencyColumn',
];
/** The settings whose defaults depend on the protocol, so that they may change together with it. */
const FOLLOW_PROTOCOL = ['warmUp', 'duration', 'streamTimeout'];
/** Values to try for any setting. Its schema selects among them. */
const VALUES = [true, false, 2, 3, 0.25, '7s', '20ms', '3kB', '5Mbit'];
const SIR = { protocol: 'sir', beta: 0.5, gamma: 0.5 };
const FOR_EDGES = { latency: 'edges', latencyUnit: 'ms', roundTrip: false };
/** The settings that need other values, or other settings in order to apply, or that answers call otherwise. */
const SPECIAL = {
  algorithm: { values: ['default_memory'], name: 'default_memory' },
  protocol: { values: ['pull', 'gossipsub'], name: /pull|gossipsub/ },
  factor: { base: { algorithm: 'weighted_factor' } },
  favor: { base: { algorithm: 'weighted_factor' } },
  priorPartnerFactor: { base: { algorithm: 'default_memory' } },
  weightingParamA: { base: { algorithm: 'betweenness_weighted' } },
  parameters: { base: { protocol: 'gossipsub' }, values: [{ d: 5 }], name: /\bd\b/ },
  preset: { base: { protocol: 'gossipsub' }, values: ['ethereum'] },
  randomInitialization: { values: [false], name: 'start' },
  interest: { base: { start: 'source' }, values: [{ k: 2 }] },
  beta: { base: SIR },
  gamma: { base: SIR },
  tolerance: { base: { aggregate: 'mean' } },
  source: { base: { start: 'source' } },
  sources: { base: { start: 'source' } },
  clock: { base: { schedule: 'asynchronous' }, values: [{ rate: 'degree' }] },
  faults: { values: [{ loss: 0.1 }], name: 'loss' },
  until: { values: [{ fixed: 3 }] },
  nodes: { base: { nodes: 8 } },
  peers: { base: { nodes: 8 } },
  nodeTable: { base: { nodes: 8 }, values: ['count,class\n8,a\n'] },
  regions: { base: { latency: 'regions' }, values: [{ names: ['a'], ms: [[5]] }], name: 'latency' },
  roundTrip: { base: FOR_EDGES },
  latencyUnit: { base: FOR_EDGES },
  warmUp: { base: { protocol: 'gossipsub' } },
  readInterval: { base: { protocol: 'program' } },
  uplink: { base: { upload: '1Mbit' } },
};

const SETTING_CHANGES = settingsWhere(() => true)
  .filter(([field]) => !FREE.includes(field))
  .map(([field, setting]) => {
    const {
      base = {},
      values,
      name = setting.term ?? splitCamelCase(field, '[ -]'),
    } = SPECIAL[field] ?? {};
    const valid = (
      values ??
      unwrapSchema(setting).options?.filter((option) => typeof option === 'string') ??
      []
    )
      .concat(values ? [] : VALUES)
      .filter((value) => setting.schema.safeParse(value).success);
    const changes = Object.entries(MODES)
      .filter(([mode]) => appliesIn(setting, mode))
      .flatMap(([, [spec, second]]) =>
        valid
          .filter((value) => value !== ({ ...spec, ...base }[field] ?? resolveDefault(setting)))
          .slice(0, 2)
          .flatMap((value) => {
            const before = { ...spec, ...base };
            const canPair =
              !('protocol' in base) && ![...FOLLOW_PROTOCOL, 'protocol'].includes(field);
            return (canPair ? [{}, second] : [{}]).map((also) => ({
              name,
              before: { spec: before },
              after: { spec: { ...before, ...also, [field]: value } },
            }));
          }),
      );
    return [field, changes];
  });

const FLOOD = MODES.broadcasts[0];
/** Changes a file, and nothing else or the protocol too. */
const editing = (name, spec, files, second, flags = []) =>
  (second ? [{}, second] : [{}]).map((also) => ({
    name,
    before: { spec, flags },
    after: { spec: { ...spec, ...also }, files, flags },
  }));
const network = (edits) => ({ 'net.json': graphFile(edits) });
const PUSH = MODES.rounds[1];
const PLUMTREE = MODES.broadcasts[1];
const FILE_CHANGES = Object.entries({
  'edge latencies': editing(
    'edge latencies',
    { ...FLOOD, latency: 'edges' },
    network({ edge: { weight: 90 } }),
    PLUMTREE,
  ),
  'edge weights': editing(
    'edge attribute weight',
    { algorithm: 'mine' },
    network({ edge: { weight: 5 } }),
    PUSH,
  ),
  uploads: editing(
    'attribute upload',
    { ...FLOOD, upload: 'nodes' },
    network({ node: { upload: '1Mbit' } }),
    PLUMTREE,
  ),
  selections: editing(
    'attribute class',
    { start: 'source', source: 'class=odd' },
    network({ node: { class: 'none' } }),
    PUSH,
  ),
  clocks: editing(
    'net',
    { schedule: 'asynchronous', clock: { rate: 'pace' } },
    network({ node: { pace: 3 } }),
    PUSH,
  ),
  'latency tables': editing(
    /sites.csv #/,
    FLOOD,
    { 'sites.csv': 'from,to,ms\na,b,80\n' },
    PLUMTREE,
    ['--latency', 'sites.csv'],
  ),
  'node tables': editing(
    /nodes.csv #/,
    { ...FLOOD, nodes: 8, upload: 'nodes' },
    { 'nodes.csv': 'count,upload\n8,1Mbit\n' },
    PLUMTREE,
    ['--node-table', 'nodes.csv'],
  ),
  'strategy code': editing(
    'strategy code',
    { algorithm: 'mine' },
    { 'strategies/mine.js': strategyFile(2) },
    PUSH,
  ),
  'protocol code': editing(
    'protocol code',
    { protocol: 'relay', items: 2 },
    { 'protocols/relay.js': protocolFile(20) },
  ),
  'sampled betweenness': [
    {
      name: 'betweenness sample',
      before: { spec: { algorithm: 'betweenness_weighted' } },
      after: { spec: { algorithm: 'betweenness_weighted' }, flags: ['--sample', '3'] },
    },
  ],
});
const INPUTS = [...SETTING_CHANGES, ...FILE_CHANGES];

/** Runs a simulation in a folder of its own, because a process loads the code in a file only once. */
function store({ spec, files, flags = [] }, name, results) {
  return inFolder({ ...FILES, ...files }, async (folder) => {
    const resource = {
      apiVersion: 'gossip.io/v1',
      kind: 'Simulation',
      metadata: { name },
      spec: {
        repetitions: 5,
        seed: 1,
        ...(!spec.nodes && { graphSelector: { matchLabels: { name: 'net' } } }),
        ...spec,
      },
    };
    writeFileSync(join(folder, 'simulation.yaml'), JSON.stringify(resource));
    const inputs = spec.nodes ? ['simulation.yaml'] : ['net.json', 'simulation.yaml'];
    const args = [
      ...inputs,
      '--strategies',
      'strategies',
      '--protocols',
      'protocols',
      ...flags,
    ].map((arg) => (/^(--|\d)/.test(arg) ? arg : join(folder, arg)));
    return (await gossip('run', ...args, '--jobs', '1', '--results', results)).code === 0;
  });
}

/** Whether a comparison sets two rows against each other anywhere. */
function relatesRows({ graphs, series, slowdowns = [], choice, trend }) {
  return [
    graphs.some(({ rows }) => rows.length > 1),
    series.length + slowdowns.length + (trend?.degradations.length ?? 0) > 0,
    choice?.cases.some(({ candidates }) => candidates.length > 1),
    trend?.panels.some(({ lines }) =>
      lines.some(({ versus, points }) => versus || points.length > 1),
    ),
  ].some(Boolean);
}

/** Checks the property for one change. Returns false if one of the two simulations is invalid. */
function check({ name, before, after }) {
  return inFolder({}, async (results) => {
    if (!(await store(before, 'a', results)) || !(await store(after, 'b', results))) return false;
    const { latency, protocol } = before.spec;
    const speed = latency || (protocol && protocol !== 'sir') ? 'mean_ms' : 'rounds';
    for (const question of [[], ['--outcome', speed], ['--minimize', speed]]) {
      const { code, stdout, stderr } = await gossip('compare', results, ...question);
      assert.is(code, 0, stderr);
      const json = await gossip('compare', results, ...question, '--format', 'json');
      if (!relatesRows(JSON.parse(json.stdout))) continue;
      // The line of the settings does not count: it does not say which row has which value.
      const answer = stdout.replace(/^.*; 5 runs.*$/m, '');
      assert.match(
        answer,
        new RegExp(name),
        `${JSON.stringify(after.spec)} ${question}\n${stdout}`,
      );
    }
    return true;
  });
}

test('a random change is named, or the two simulations are not ranked', () =>
  fc.assert(
    fc.asyncProperty(fc.constantFrom(...INPUTS), fc.nat(), async ([input, changes], at) => {
      assert.ok(changes.length > 0, `add a value for ${input}`);
      fc.pre(await check(changes[at % changes.length]));
    }),
    { seed: 1, numRuns: 12, endOnFailure: true },
  ));

for (const [input, changes] of INPUTS) {
  slow(input === 'readInterval' ? needs(test, 'Node 24') : test)(
    `every change of ${input} is named, or the two simulations are not ranked`,
    async () => {
      const checked = [];
      for (const change of changes) checked.push(await check(change));
      assert.ok(checked.includes(true), `no change of ${input} is valid`);
    },
  );
}

test.run();
