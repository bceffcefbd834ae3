// A changed input file never yields a skipped run. GOSSIP_RUNS=full tries many more commands.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { runsOf } from '../../../simulator/engine/theory.fixture.ts';
import { gossip, inFolder } from '../command.fixture.ts';

const RUNS = runsOf(1, 60);
const NODES = 10;

function createTable(header: string, cell: (node: number) => number): string {
  return `${header}\n${Array.from({ length: NODES }, (_, node) => `${node},${cell(node)}\n`).join('')}`;
}

/** The text of each input file, in versions that differ in one number. */
const INPUTS: Record<string, (version: number) => string> = {
  'graph.csv': (version) =>
    `${createTable('source,target', (node) => (node + 1) % NODES)}0,${version}\n`,
  'values.csv': (version) => createTable('node,value', (node) => node || version),
  'communities.csv': (version) => createTable('node,community', (node) => Number(node < version)),
  'latency.csv': (version) => `from,to,ms\nnorth,south,${10 * version}\n`,
  'strategies/mine.ts': (version) => `import { K } from '../lib/direct.ts';
export default { summary: 's', parameters: {}, measures: [], weigh(view, _, out) { out.fill(1, 0, view.degree); out[0] = K + ${version}; } };`,
  'protocols/mine.ts': (version) => `import { K } from '../lib/direct.ts';
const publish = (node, item) => { for (const peer of node.neighbors()) node.send(peer, item, K + ${version}); };
export default { summary: 'p', publish, receive(node, from, item) { if (node.deliver(item, from)) publish(node, item); } };`,
  'measures/mine.ts': (version) => `import { K } from '../lib/direct.ts';
export default { meaning: 'm', measure: () => K + ${version} };`,
  'lib/direct.ts': (version) => `import { A } from './barrel.mjs';
import data from '../data.json' with { type: 'json' };
const { B } = await import('./dynamic.mjs');
export const K: number = A + B + data + ${version};`,
  'lib/barrel.mjs': () => "export * from './exported.mjs';",
  'lib/exported.mjs': (version) => `export const A = ${version};`,
  'lib/dynamic.mjs': (version) => `export const B = ${version};`,
  'data.json': String,
};
const IMPORTS = ['lib/direct.ts', 'lib/exported.mjs', 'lib/dynamic.mjs', 'data.json'];

/** Each kind of input: the files to change, and alternative flags that use them. `@` stands for the folder. */
const STRATEGY = ['mine', 'mine_memory', 'mine --latency 20ms'].map(
  (rest) => `--strategies @/strategies --algorithm ${rest}`,
);
const PROTOCOL = ['mine', 'mine+hyparview'].map(
  (name) => `--protocols @/protocols --protocol ${name} --items 2`,
);
const KINDS = {
  graph: [['graph.csv'], ['--protocol push', '--protocol flood', ...STRATEGY]],
  values: [
    ['values.csv'],
    ['mean', 'minimum'].map((name) => `--values @/values.csv --aggregate ${name}`),
  ],
  communities: [
    ['communities.csv'],
    ['--communities @/communities.csv --algorithm community_probabilities'],
  ],
  'latency table': [
    ['latency.csv'],
    ['flood', 'push-pull'].map((name) => `--latency @/latency.csv --protocol ${name}`),
  ],
  strategy: [['strategies/mine.ts'], STRATEGY],
  'import of a strategy': [IMPORTS, STRATEGY],
  protocol: [['protocols/mine.ts'], PROTOCOL],
  'import of a protocol': [IMPORTS, PROTOCOL],
};

const versions = fc.uniqueArray(fc.integer({ min: 2, max: NODES - 2 }), {
  minLength: 2,
  maxLength: 2,
});
const OPTIONS = { seed: 1, numRuns: RUNS, endOnFailure: true, includeErrorInReport: true };

/** Runs a command twice, changes a file, and runs it again. Returns the output of the last two. */
function runAroundChange(command: string, file: string, [before, after]: number[]) {
  const files = Object.entries(INPUTS).map(([path, write]) => [path, write(before)]);
  return inFolder(Object.fromEntries(files), async (folder) => {
    async function run() {
      const output = await gossip(...command.split(/ +/).map((word) => word.replace('@', folder)));
      assert.is(output.code, 0, output.stderr);
      return output;
    }
    await run();
    const unchanged = await run();
    writeFileSync(join(folder, file), INPUTS[file](after));
    return { unchanged, changed: await run() };
  });
}

for (const [kind, [files, flags]] of Object.entries(KINDS)) {
  const commands = fc
    .tuple(
      fc.constantFrom('run', 'compare'),
      fc.constantFrom(...flags),
      fc.constantFrom('', '--loss 0.1', '--name named'),
      fc.integer({ min: 2, max: 4 }).map((count) => `--repetitions ${count}`),
      fc.nat(1000).map((seed) => `--seed ${seed}`),
    )
    .map(([verb, ...rest]) => `${verb} @/graph.csv ${rest.join(' ')} --jobs 1 --results @/results`);

  test(`a changed ${kind} never yields a skipped run`, () =>
    fc.assert(
      fc.asyncProperty(
        commands,
        fc.constantFrom(...files),
        versions,
        async (command, file, pair) => {
          const { unchanged, changed } = await runAroundChange(command, file, pair);
          assert.match(unchanged.stderr, 'skipped');
          assert.not.match(changed.stderr, 'skipped');
        },
      ),
      OPTIONS,
    ));
}

// Measures have no runs to skip, but their values and hashes must be current.
for (const [kind, files] of Object.entries({
  measure: ['measures/mine.ts'],
  'import of a measure': IMPORTS,
})) {
  test(`a changed ${kind} never yields the old value`, () =>
    fc.assert(
      fc.asyncProperty(fc.constantFrom(...files), versions, async (file, pair) => {
        const command = 'measure @/graph.csv --measures @/measures --format json';
        const { unchanged, changed } = await runAroundChange(command, file, pair);
        const [before, after] = [unchanged, changed].map(({ stdout }) => JSON.parse(stdout).graph);
        assert.is(after.mine - before.mine, pair[1] - pair[0]);
        assert.not.equal(after.files, before.files);
      }),
      OPTIONS,
    ));
}

test.run();
