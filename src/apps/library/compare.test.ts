import { readFileSync } from 'node:fs';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { arrangeTable } from '../../analysis/answer/arrange.ts';
import { gossip, inFolder, KARATE } from '../cli/command.fixture.ts';
import { compare, GossipError, readGraph, simulate } from './index.ts';

const karate = await readGraph(readFileSync(KARATE, 'utf8'), 'karate.yaml');

/** Returns what `gossip compare` prints with these flags, as text and as JSON. */
function command(flags) {
  return inFolder({}, async (results) => {
    const words = flags.split(' ').map((word) => word.replace('karate', KARATE));
    const args = ['compare', ...words, '--results', results];
    const { stdout, stderr, code } = await gossip(...args);
    assert.is(code, 0, stderr);
    return {
      text: stdout,
      json: JSON.parse((await gossip(...args, '--resume', '--format', 'json')).stdout),
    };
  });
}

const cellsOf = ({ columns, rows }, id) =>
  rows.map((cells) => cells[columns.findIndex((column) => column.id === id)]);

function assertPrinted({ headline, tables }, text) {
  const sentences = headline.join('\n').replace("{ redraw: 'run' }", '--redraw run');
  assert.ok(text.startsWith(`${sentences}\n`), text);
  const lines = text.split('\n').map((line) => line.trim().replace(/ {2,}/g, '|'));
  for (const cells of tables.flatMap((table) => arrangeTable(table).rows))
    assert.ok(lines.includes(cells.map((cell) => cell.text).join('|')), text);
}

test('ranks algorithms with the numbers of the command', async () => {
  const answer = await compare(karate, {
    algorithm: ['default', 'community_based'],
    start: 'source',
    seed: 1,
  });
  const { text, json } = await command(
    'karate --algorithm default,community_based --start source --seed 1',
  );
  assertPrinted(answer, text);
  assert.equal(
    cellsOf(answer.tables[0], 'rounds').map(({ value, interval }) => [value, interval.high]),
    json.graphs[0].rows.map(({ meanRounds, interval }) => [meanRounds, interval.high]),
  );
  assert.is(answer.rows.length, 60);
  assert.equal(JSON.parse(JSON.stringify(answer.tables)), answer.tables);
});

test('takes lists of settings and faults, and chooses as the command does', async () => {
  const answer = await compare({
    nodes: 30,
    protocol: ['flood', 'gossipsub'],
    latency: 'regions',
    items: 3,
    faults: { loss: [0, 0.05] },
    require: 'p99_ms<=2s',
    minimize: 'bytes_per_item',
    repetitions: 10,
    seed: 1,
  });
  const { text, json } = await command(
    '--nodes 30 --protocol flood,gossipsub --latency regions --items 3 --loss 0,0.05 --require p99_ms<=2s --minimize bytes_per_item --repetitions 10 --seed 1',
  );
  assertPrinted(answer, text);
  assert.match(
    answer.headline[0],
    /^With 95 % confidence, \w+ meets p99_ms<=2000 \(as a mean over items\) for both values of loss/,
  );
  assert.equal(
    cellsOf(answer.tables[0], 'bytes_per_item').map(({ value }) => value),
    json.choice.cases.flatMap(({ candidates }) => candidates.map(({ cost }) => cost.value)),
  );
});

test('draws an outcome against a list of sizes or seeds, each with the measures of its own graph', async () => {
  const sizes = await compare({
    nodes: [10, 20, 40],
    latency: '10ms',
    outcome: 'max_ms',
    repetitions: 5,
    seed: 1,
  });
  assertPrinted(
    sizes,
    (await command('--nodes 10,20,40 --latency 10ms --outcome max_ms --repetitions 5 --seed 1'))
      .text,
  );
  const seeds = await compare(karate, {
    algorithm: 'community_based',
    seed: [1, 2, 3],
    repetitions: 5,
  });
  assertPrinted(
    seeds,
    (await command('karate --algorithm community_based --seed 1,2,3 --repetitions 5')).text,
  );
});

test('an error names the option, before anything runs', async () => {
  for (const [options, message] of [
    [{ require: 'rounds' }, /^\{ require: 'rounds' \}: write an outcome/],
    [{ require: 5 }, /^require: it must be a limit/],
    [{ minimize: 'mesages' }, /^\{ minimize: 'mesages' \}: there is no such outcome; use messages/],
    [{ baseline: 'none' }, /^\{ baseline: 'none' \}: /],
    [{ minimise: 'rounds' }, /did you mean minimize/],
    [{ rounds: true }, /^rounds: only simulate has this option/],
    [{ fanOut: [1, 0] }, /fanOut/],
    [{ fanOut: [] }, /^"fanOut": the list is empty/],
    [{ faults: 'loss' }, /^"faults": "loss" is not valid: it must be an object/],
  ]) {
    const error = await compare(karate, { ...options, repetitions: 1_000_000 }).catch(
      (thrown) => thrown,
    );
    assert.instance(error, GossipError);
    assert.match(error.message, message);
  }
});

test('a fault that is unknown or has the wrong type is an error, not a run without it', async () => {
  for (const [faults, message] of [
    [{ los: 0.3 }, /^"faults" has no field "los"/],
    [{ los: 0 }, /^"faults" has no field "los"/],
    [0.5, /^"faults": .*object/],
    [null, /^"faults": .*object/],
    [[], /^"faults": the list is empty/],
    [{ crash: 0.5 }, /^"faults.crash": .*object/],
    [{ crash: [null, { count: 1, at: 1 }] }, /^"faults.crash": .*object/],
    [{ crash: { share: 0, att: 1 } }, /^"faults.crash" has no field "att"/],
  ]) {
    for (const call of [compare, simulate]) {
      const error = await call(karate, { faults, repetitions: 1 }).catch((thrown) => thrown);
      assert.instance(error, GossipError, `${call.name} ${JSON.stringify(faults)}`);
      assert.match(error.message, message);
    }
  }
});

test.run();
