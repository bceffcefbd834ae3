/** The numbers that a student looks for, from the command to the figure. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { simulate } from '../../library/index.ts';
import { filesBelow, gossip, inFolder } from '../command.fixture.ts';

const STORED = fileURLToPath(new URL('../../../../testing/data/results/format-2', import.meta.url));
const STAR = Array.from({ length: 200 }, (_, leaf) => `hub leaf${leaf}\n`).join('');

/** Compares simulations on a graph. Returns the output, the captions and the stored records. */
function compare(graph, flags) {
  return inFolder({ 'graph.txt': graph }, async (folder) => {
    const { code, stdout, stderr } = await gossip(
      'compare',
      join(folder, 'graph.txt'),
      '--results',
      join(folder, 'results'),
      '--figures',
      join(folder, 'figures'),
      ...`--seed 1 --jobs 1 --history none --no-exit-code ${flags}`.split(' '),
    );
    assert.is(code, 0, stderr);
    const records = Object.entries(filesBelow(join(folder, 'results')))
      .filter(([path]) => path.endsWith('.jsonl'))
      .flatMap(([, text]) =>
        text
          .trim()
          .split('\n')
          .map((line) => JSON.parse(line)),
      );
    const captions = readFileSync(join(folder, 'figures/captions.md'), 'utf8');
    return { stdout, stderr, records, captions };
  });
}

test('a certain cascade has its size, peak, duration and states', async () => {
  const { stdout, records, captions } = await compare(
    STAR,
    '--protocol cascade --beta 1 --source leaf0 --repetitions 1',
  );
  assert.match(
    stdout,
    'cascade reaches 201 nodes (100 %), peaks at 199 active nodes and lasts 3 rounds.',
  );
  assert.equal(records[0].holding, [1, 2, 201]);
  assert.equal(records[0].activeNodes, [1, 1, 199, 0]);
  assert.match(captions, 'Susceptible, active and stopped nodes');
});

test('the headline gives both groups if the rumor often misses the hub', async () => {
  const { stdout, records, captions } = await compare(
    STAR,
    '--protocol cascade --beta 0.5 --source leaf0',
  );
  const large = records.map((record) => record.final_size).filter((size) => size > 1);
  const size = Number((large.reduce((a, b) => a + b) / large.length).toFixed(1));
  assert.match(stdout, `two groups: ${large.length} of 30 runs reach ${size} nodes`);
  assert.match(stdout, 'and the others 1 node');
  assert.match(captions, 'shows only the large outbreaks');
});

test('si waits for a source that is paused, and sir lets it stop meanwhile', async () => {
  const flags = '--beta 1 --source hub --pause name=hub@1-10 --repetitions 1';
  const [si] = (await compare(STAR, `--protocol si ${flags}`)).records;
  assert.equal([si.final_size, si.num_rounds], [201, 10]);
  const [sir] = (await compare(STAR, `--protocol sir --gamma 1 ${flags}`)).records;
  assert.equal([sir.final_size, sir.num_rounds], [1, 1]);
});

test('si without contacts warns that more rounds cannot help', async () => {
  const { stderr } = await compare(STAR, '--protocol si --beta 0,1 --max-rounds 5 --repetitions 2');
  assert.match(stderr, 'with --beta 0, the rumor neither spreads nor stops');
});

test('the final size includes the nodes that forgot the rumor', async () => {
  // The rumor has left node 1 behind when it restarts.
  const path = Array.from({ length: 49 }, (_, node) => `${node} ${node + 1}\n`).join('');
  const faults = { crash: { nodes: [1], at: 4, recover: 2, amnesia: true } };
  const options = { protocol: 'cascade', beta: 1, source: 0, faults, seed: 1, repetitions: 1 };
  const [row] = (await simulate(path, options)).rows;
  assert.equal([row.final_size, row.residue, row.reached], [50, 0, 0.98]);
});

test('the error of a mean at the round limit meets no limit', async () => {
  const flags = '--aggregate mean --protocol push --require mean_error<=0.9';
  assert.match(
    (await compare('0 1\n1 2\n', flags)).stdout,
    'With 95 % confidence, this combination meets',
  );
  assert.not.match(
    (await compare('0 1\n1 2\n', `${flags} --max-rounds 1`)).stdout,
    'With 95 % confidence, this combination meets',
  );
});

test('a choice names the rows that lack a limited outcome', async () => {
  const { stdout } = await compare(
    '0 1\n1 2\n',
    '--protocol si,push --beta 1 --require final_size>=2',
  );
  assert.match(stdout, 'final_size is unknown for push');
});

test('the error of a mean leaves out the nodes that are down', async () => {
  // Nodes 0 and 1 keep their sum of 1, whereas the mean of all three is 3.
  const { records, captions } = await compare(
    '0 1\n1 8\n',
    '--aggregate mean --start numbers --crash name=8@1 --repetitions 1',
  );
  assert.is(records[0].mean_error, (3 - 0.5) / 8);
  assert.equal(records[0].meanErrors, [0, 0.3125]);
  assert.match(captions, 'Error of the mean');
});

test('the traffic of push is one message per informed node and round', async () => {
  const options = {
    protocol: 'push',
    start: 'source',
    schedule: 'synchronous',
    seed: 1,
    repetitions: 1,
    rounds: true,
  };
  const { rows, rounds } = await simulate('0 1\n1 2\n2 3\n3 4\n', options);
  const informed = rounds[0]
    .slice(0, -1)
    .flatMap((values) => [...values].filter((value) => value === 0));
  assert.is(rows[0].traffic, informed.length / 5);
  assert.is(rows[0].messages, 5 * rows[0].num_rounds);
});

test('older results say why they lack an outcome', async () => {
  for (const [kind, outcome] of Object.entries({ rumor: 'traffic', mean: 'mean_error' })) {
    const { code, stderr } = await gossip(
      'compare',
      join(STORED, `unmeasured-${kind}`),
      '--require',
      `${outcome}<=1`,
    );
    assert.is(code, 2);
    assert.match(stderr, 'stored before Gossip recorded this outcome');
  }
});

test.run();
