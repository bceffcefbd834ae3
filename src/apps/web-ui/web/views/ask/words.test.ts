import { test } from 'uvu';
import * as assert from 'uvu/assert';
import type { TimedRow } from '../../../../library/simulation.ts';
import { broadcastWords, crashWords, type SideResults } from './words.ts';

type Columns = Record<string, number | null | readonly number[]>;

/** Returns a side whose runs have these values: one for all, or a list that repeats. */
function side(protocol: string, columns: Columns, runs = 10): SideResults {
  const rows = Array.from({ length: runs }, (_, run) =>
    Object.fromEntries(
      Object.entries(columns).map(([name, value]) => [
        name,
        Array.isArray(value) ? value[run % value.length] : value,
      ]),
    ),
  );
  return { label: protocol, options: { protocol, nodes: 100 }, rows: rows as TimedRow[] };
}

const spread = (
  protocol: string,
  mean_ms: Columns[string],
  bytes_per_item: number,
  delivered = 1,
  runs = 10,
) => side(protocol, { mean_ms, bytes_per_item, delivered }, runs);
const swim = (columns: Columns) =>
  side('swim', {
    detected: 1,
    first_suspect_ms: 2000,
    first_dead_ms: 9000,
    all_dead_ms: 10_000,
    false_deaths: 0,
    node_hours: 2,
    load_bytes_per_s: 300,
    ...columns,
  });
const headline = (...played: SideResults[]) => broadcastWords(played).headline;
const [FLOOD, MESH, TREE] = [
  spread('flood', 100, 9000),
  spread('mesh', 150, 5000),
  spread('tree', 200, 2000),
];

test('names the fastest protocol and the one that sends least', () => {
  assert.is(
    headline(FLOOD, MESH, TREE, spread('push-pull', 900, 4000)),
    'Flood is fastest (100 ms on average), and tree sends least (2.00 kB per item).',
  );
});

test('the 99th percentile covers the deliveries of all runs together', () => {
  const quick = { mean_ms: 100, bytes_per_item: 1, delivered: 1, delivery_p99_ms: 100 };
  const { rows, ...flood } = side('flood', quick);
  const histograms = rows.map((row, run) => ({
    ...row,
    delivery_histogram: run === 0 ? '100=50 4000=50' : '100=100',
  }));
  const { details } = broadcastWords([{ ...flood, rows: histograms }]);
  assert.is(details[0], 'In these runs, 99 % of all deliveries happened within 4.00 s.');
});

test('calls none fastest within noise', () => {
  const noisy = spread('mesh', [60, 150, 80, 140, 90], 5000);
  assert.match(headline(FLOOD, noisy, TREE), /^None is clearly fastest, and tree sends least/);
});

test('compares nothing with fewer than five runs', () => {
  const few = [spread('flood', 100, 9000, 1, 4), spread('mesh', 900, 5000, 1, 4)];
  assert.is(broadcastWords(few).headline, 'More runs are needed for a comparison.');
  assert.is(broadcastWords(few, 'this').headline, 'More runs are needed for a comparison.');
});

test('does not rank push-pull, and says so if it would win', () => {
  assert.match(
    headline(FLOOD, MESH, TREE, spread('push-pull', 900, 1000)),
    /^Apart from push-pull, flood is fastest .* tree sends least/,
  );
});

test('a protocol that misses deliveries cannot win, and has no time', () => {
  const { headline, details } = broadcastWords([spread('flood', 77, 900, 0.6), MESH, TREE]);
  assert.match(headline, /^Of those that delivered every item, mesh is faster/);
  assert.match(details.join(' '), 'Flood made 60 % of the expected deliveries');
  assert.not.match(details.join(' '), '77');
});

test('says if one protocol or none delivers all', () => {
  const [none, some] = [spread('flood', null, 0, 0), spread('mesh', 100, 10, 0.5)];
  assert.is(headline(none, some), 'No protocol delivered every item.');
  assert.is(headline(none, some, TREE), 'Only tree delivered every item.');
});

test('says what a change saves, and then what it costs', () => {
  const changed = (other: SideResults) => broadcastWords([MESH, other], 'this').headline;
  assert.is(changed(TREE), 'With this, nodes send 60 % less, but items take 33 % longer.');
  assert.is(
    changed(spread('a', 450, 5000)),
    'With this, items take 3 times as long, with no clear difference in cost.',
  );
  assert.is(changed(MESH), 'With this, these runs show no clear difference.');
  assert.is(
    changed(spread('a', 10, 10, 0.9)),
    'With this, 90 % of the expected deliveries were made, compared with 100 % without this change.',
  );
});

test('gives the time of a crash only if all crashes became known', () => {
  assert.is(
    crashWords([swim({})]).headline,
    'Among 100 nodes, every node knows of a crash after 10.0 s on average.',
  );
  const words = crashWords([swim({ detected: [1, 1, 1, 1, 0] })]);
  assert.match(words.headline, '80 % of the crashes');
  assert.not.match(JSON.stringify(words), '10.0 s');
});

test('gives false alarms for the whole cluster', () => {
  assert.match(crashWords([swim({ false_deaths: 0.5 })]).details.join(' '), '1,200 per day');
});

test('claims more false alarms only beyond chance', () => {
  const hasty = (false_deaths: Columns[string]) =>
    crashWords([swim({}), swim({ all_dead_ms: 5000, false_deaths })], 'haste');
  assert.is(
    hasty(20).headline,
    'With haste, noticing a crash takes 50 % less time, but there are more false alarms.',
  );
  const once = hasty([0.5, 0, 0, 0, 0]);
  assert.not.match(once.headline, 'false alarms');
  assert.match(once.details.join(' '), 'but this difference may be due to chance');
});

test('bytes that a backlog cuts short do not win', () => {
  const run = { items: 20, item_interval_ms: 3000, max_duration_ms: 70_000, upload_mbit: 1 };
  const sent = { duration_ms: 70_000, bytes_per_s: 300, bytes_per_item: 1000, backlog_bytes: 5e6 };
  const jammed = side('jammed', { ...run, ...sent, mean_ms: 900, delivered: 1 });
  assert.match(headline(jammed, MESH, TREE), /^Of those that kept up.* tree sends less/);
  const change = broadcastWords([MESH, jammed], 'a change');
  assert.match(change.headline, 'With jammed, the network does not keep up');
  assert.match(change.details[0], 'a backlog of 5.00 MB per node');
  const drained = side('busy', {
    ...run,
    ...sent,
    backlog_bytes: 0,
    busiest_bytes_per_s: 120_000,
    mean_ms: 900,
    delivered: 1,
  });
  assert.match(
    broadcastWords([drained, MESH]).details.at(-1),
    'With busy, items were published faster',
  );
});

test.run();
