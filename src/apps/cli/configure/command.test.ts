import { execFileSync } from 'node:child_process';
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { parse } from 'yaml';
import { needs } from '../../../base/needs.fixture.ts';
import { serveTestNode } from '../../../cluster/node-service/served-node.fixture.ts';
import { createMemoryTransport } from '../../../cluster/node-service/transport.ts';
import { timedTest } from '../../../cluster/transport/within.fixture.ts';
import { filesBelow, gossip, inFolder } from '../command.fixture.ts';
import { readVariables } from '../node/variables.ts';

const STORED = fileURLToPath(new URL('../../../../testing/configured', import.meta.url));
const GRAPH = join(STORED, 'labels.csv');
const LABELS = ['Jean Valjean', 'a,b', `$HOME \${x}`, 'no', "Éponine's `id`", '"#1"'];
const CUSTOM = {
  'my code/odd.js': `export default {
    summary: 'costs $5',
    parameters: {
      mode: { type: 'string', description: 'a word', enum: ["a,b='$c'", '1'], default: "a,b='$c'" },
      power: { type: 'number', description: 'an exponent', default: 1 },
    },
    measures: ['degree'],
    weigh(view, { power }, out) {
      for (let k = 0; k < view.degree; k++) out[k] = view.measures.degree[k] ** power;
    },
  };`,
};
const customFlags = (folder) => ['--strategies', join(folder, 'my code'), '--algorithm', 'odd'];

async function succeed(...args) {
  const { code, stdout, stderr } = await gossip(...args);
  assert.is(code, 0, stderr);
  return stdout;
}

/** Starts the nodes of a folder in this process, and runs its simulation on them. `changes` apply to node 2. */
async function runFolder(folder, flags, changes = {}) {
  const transport = createMemoryTransport();
  const nodes = [];
  try {
    for (const file of readdirSync(folder).filter((name) => name.endsWith('.env'))) {
      const variables = {
        ...(await readVariables(join(folder, file), {}))[0],
        ...(file === 'node-2.env' && changes),
      };
      nodes.unshift(await serveTestNode(variables, { transport, log() {} }));
    }
    const hosts = nodes.map(({ port }) => `127.0.0.1:${port}`).join();
    return await gossip(
      'runner',
      join(folder, 'simulation.yaml'),
      '--deployment',
      'node-services',
      '--hosts',
      hosts,
      ...flags,
    );
  } finally {
    await Promise.all(nodes.map((node) => node.stop()));
  }
}

/** Returns the path and text of runs.csv. The path has the simulation's id. */
const readRuns = (results) =>
  Object.entries(filesBelow(results)).find(([path]) => path.endsWith('/runs.csv')) ??
  assert.unreachable();

timedTest('stored files still give their stored results, which verify', () =>
  inFolder({}, async (results) => {
    const { code, stderr } = await runFolder(join(STORED, 'env'), ['--results', results]);
    assert.is(code, 0, stderr);
    assert.equal(readRuns(results), readRuns(join(STORED, 'results')));
    await succeed('verify', join(STORED, 'results'));
  }),
);

for (const [what, flagsIn] of [
  [
    'a sweep of a custom strategy',
    (folder) => [GRAPH, ...customFlags(folder), '--parameter', 'power=-3,2'],
  ],
  [
    'a rumor among sorted nodes',
    () => [GRAPH, '--start', 'source', '--source', 'no', '--order-nodes', 'name'],
  ],
  ['a round limit and a long name', () => [GRAPH, '--max-rounds', '1', '--name', 'n'.repeat(70)]],
  [
    'equal weights without a graph file',
    () => ['--nodes', '3', '--algorithm', 'weighted_factor_memory'],
  ],
]) {
  timedTest(`${what}: the nodes give the id and the runs of memory`, () =>
    inFolder(CUSTOM, async (folder) => {
      const [env, inMemory, onNodes] = ['env', 'a', 'b'].map((name) => join(folder, name));
      const flags = [...flagsIn(folder), '--seed', '2', '--repetitions', '2'];
      await succeed('configure', ...flags, '--format', 'env', '--output', env);
      await succeed('run', ...flags, '--results', inMemory);
      const { code, stderr } = await runFolder(env, [
        '--results',
        onNodes,
        ...customFlags(folder).slice(0, 2),
      ]);
      assert.is(code, 0, stderr);
      assert.equal(readRuns(onNodes), readRuns(inMemory));
    }),
  );
}

for (const [changes, message] of [
  [{ NODE_VALUE: '-1' }, 'the start value -1'],
  [{ FACTOR: '2,4' }, 'the parameters {"factor":2'],
  [{ BETWEENNESS_CENTRALITIES_NEIGHBORS: '1,0,0' }, 'the weights'],
]) {
  timedTest(`the runner stores no run of a node with ${Object.keys(changes)} changed`, () =>
    inFolder({}, async (results) => {
      const { code, stderr } = await runFolder(
        join(STORED, 'env'),
        ['--results', results],
        changes,
      );
      assert.match(stderr, `the node "HOME-x-n2" has ${message}`);
      assert.is(code, 2);
      assert.not.match(Object.keys(filesBelow(results)).join(), 'run.json');
    }),
  );
}

test('Compose and JSON have the same variables, and labels and code as text', () =>
  inFolder(CUSTOM, async (folder) => {
    const flags = ['configure', GRAPH, ...customFlags(folder), '--seed', '1'];
    const { nodes, resources } = JSON.parse(
      await succeed(...flags, '--format', 'json', '--host-names', 'node-{index}'),
    );
    assert.equal(
      nodes.map(({ label }) => label),
      LABELS,
    );
    const { services, configs } = parse(await succeed(...flags), { version: '1.1' });
    const expand = (text) => text.replace(/\$(\$)?/g, (_, escaped) => escaped ?? 'expanded');
    for (const [index, { label, variables }] of nodes.entries()) {
      const { labels, environment } = services[`node-${index}`];
      assert.is(expand(labels['io.gossip.label']), label);
      assert.equal(JSON.parse(expand(JSON.stringify(environment))), {
        ...variables,
        STRATEGY_DIR: '/code/strategies',
      });
    }
    assert.equal(
      Object.values(configs).map(({ content }) => expand(content)),
      [resources, CUSTOM['my code/odd.js']],
    );
  }));

needs(test, 'bash')('a shell reads the same variables from the files', () =>
  inFolder(CUSTOM, async (folder) => {
    const flags = ['configure', GRAPH, ...customFlags(folder), '--seed', '1', '--format'];
    const { nodes } = JSON.parse(await succeed(...flags, 'json'));
    await succeed(...flags, 'env', '--output', join(folder, 'env'));
    for (const [index, { variables }] of nodes.entries()) {
      const script = `set -ae; . env/node-${index}.env; env`;
      const lines = execFileSync('bash', ['-c', script], { cwd: folder, encoding: 'utf8' }).split(
        '\n',
      );
      for (const [name, value] of Object.entries(variables))
        assert.ok(lines.includes(`${name}=${value}`), name);
    }
  }),
);

test('a file of variables may have an empty value, and may be saved on Windows', () =>
  inFolder({}, async (folder) => {
    for (const encoding of ['utf8', 'utf16le']) {
      const file = join(folder, encoding);
      writeFileSync(file, '\ufeffHOSTNAME=a\r\nCOMMUNITY_NEIGHBORS=\r\nSEED=1\r\n', encoding);
      const [{ HOSTNAME, COMMUNITY_NEIGHBORS, SEED }] = await readVariables(file, {});
      assert.equal([HOSTNAME, COMMUNITY_NEIGHBORS, SEED], ['a', '', '1']);
    }
  }));

test('refuses what one set of nodes cannot run, and a folder with files', () =>
  inFolder({ 'node-0.env': 'mine' }, async (folder) => {
    for (const [flags, message] of [
      [['--algorithm', 'default,default_memory'], 'there are 2 simulations'],
      [['--loss', '0.1'], 'do not support faults'],
      [['--format', 'json', '--host-names', 'node'], 'contains {index}'],
      [['--format', 'env', '--output', folder], 'it is not empty'],
    ]) {
      const { code, stderr } = await gossip('configure', GRAPH, ...flags);
      assert.match(stderr, message);
      assert.is(code, 2);
    }
    assert.equal(filesBelow(folder), { 'node-0.env': 'mine' });
  }));

test('a line that could be misread is refused', async () => {
  for (const line of ['FACTOR: 1,2', 'GOSSIP_TOKEN=a#b', 'SEED="1']) {
    const error = await inFolder({ file: `A='a#b' # fine\n${line}\n` }, (folder) =>
      readVariables(join(folder, 'file'), {}).catch(String),
    );
    assert.match(error, 'line 2: write NAME=value');
  }
});

test.run();
