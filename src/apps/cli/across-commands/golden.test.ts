// What programs read of commands must stay as it was released: JSON, CSV and the names of folders. testing/data/golden has it.
// node src/apps/cli/across-commands/golden.test.ts --update writes the files of new cases, and never changes existing ones.
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { csvRecords } from '../../../simulator/results/index.ts';
import { gossip, inFolder } from '../command.fixture.ts';

const DATA = fileURLToPath(new URL('../../../../testing/data', import.meta.url));
const INPUTS = join(DATA, 'results/inputs');
const STORED = join(DATA, 'results/format-2');

/** By kind of simulation: the flags of `gossip run`, and the questions that `gossip compare` answers of its results. */
const KINDS = {
  rounds: {
    run: 'friends.txt --algorithm default,default_memory --redraw graph',
    ranking: '',
    choice: '--require rounds<=20',
  },
  faults: {
    run: 'friends.txt --start source --protocol push,pull --loss 0,0.2 --max-rounds 6 --redraw graph',
    trend: '--by loss --outcome rounds:median --details',
    choice: '--require reached_all>=0.5 --minimize messages',
  },
  mean: {
    run: 'friends.txt --aggregate mean --protocol push-pull,push-sum --redraw graph',
    ranking: '',
  },
  epidemic: {
    run: 'friends.txt --protocol sir --beta 0.2,0.6 --gamma 0.5 --redraw graph',
    trend: '--by beta',
  },
  running: {
    run: 'friends.txt --algorithm default,untold --start source --running-for 0,20 --redraw graph',
    trend: '--by running-for',
  },
  exchanges: {
    run: '--nodes 12 --latency 20ms --period 50ms,100ms',
    trend: '--details',
  },
  broadcast: {
    run: '--nodes 12 --peers 6 --protocol flood,gossipsub --items 2 --latency regions --loss 0,0.1 --redraw graph',
    trend: '--outcome p99_ms --details',
    choice: '--require p99_ms<=2s',
  },
  deadline: {
    run: '--nodes 6 --protocol flood --items 3 --source 0 --crash 0.5@1s --deadline 50ms',
    choice: '--require delivered_in_time>=0.5 --require delivery_max_ms<1s',
  },
  membership: {
    run: '--nodes 10 --protocol swim --preset local,lan --crash 1@1s --duration 7s --loss 0.1',
    ranking: '',
    choice: '--require all_dead_ms<=20s --require false_deaths<100',
  },
  overlay: {
    run: '--nodes 12 --protocol hyparview,plumtree+hyparview --items 2 --crash 1@1s',
    ranking: '',
  },
  custom: {
    run: 'friends.txt --protocols protocols --protocol announce --items 2 --parameter wait=5ms,1s',
    trend: '',
  },
};

/** Fields with text for people, which may change. */
const PROSE =
  /^(counters|definition|findings|fix|furtherRuns|headline|label|late|notes|problems?|provisos|setting|title)$/;
/** Fields whose values depend on the release or the moment, so that only their types count. */
const VOLATILE = /^(timestamp|version)$/;

const typeOf = (value) => (value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value);

/** Returns where a value lacks something of a golden one. It may have further fields. */
function findChanges(golden, actual, path, hasFixedValues = true): string[] {
  const type = typeOf(golden);
  const actualType = typeOf(actual);
  if (type !== actualType) return [`${path} was of type ${type}, and is ${actualType}`];
  // This lists the columns that are new, so it grows with them.
  if (path.endsWith('.addedOutcomes'))
    return golden.flatMap((name) => (actual.includes(name) ? [] : `${path} lacks ${name}`));
  if (type === 'array') {
    if (hasFixedValues && golden.length !== actual.length)
      return [`${path} had ${golden.length} entries, and has ${actual.length}`];
    return golden
      .slice(0, actual.length)
      .flatMap((entry, at) => findChanges(entry, actual[at], `${path}[${at}]`, hasFixedValues));
  }
  if (type === 'object') {
    return Object.entries(golden).flatMap(([name, value]) => {
      const isFixed = hasFixedValues && !PROSE.test(name) && !VOLATILE.test(name);
      return findChanges(value, actual[name], `${path}.${name}`, isFixed);
    });
  }
  // Runtimes differ in the last digits of the functions in Math.
  const isClose = type === 'number' && Math.abs(golden - actual) <= 1e-9 * Math.abs(golden);
  return golden === actual || isClose || !hasFixedValues
    ? []
    : [`${path} was ${golden}, and is ${actual}`];
}

/** Returns the rows of a table, by the names of their columns. */
function parseCsv(text) {
  const [header, ...rows] = [...csvRecords(text)];
  const parseCell = (cell) => (cell !== '' && Number.isFinite(Number(cell)) ? Number(cell) : cell);
  return rows.map((cells) =>
    Object.fromEntries(header.map((name, column) => [name, parseCell(cells[column])])),
  );
}

function assertGolden(name, text, hasFixedValues = true) {
  const file = join(DATA, 'golden', name);
  if (process.argv.includes('--update') && !existsSync(file)) {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
  }
  const parse = name.endsWith('.csv') ? parseCsv : JSON.parse;
  const golden = parse(readFileSync(file, 'utf8'));
  assert.ok(Object.keys(golden).length > 0, `${name} is empty`);
  const actual = parse(text);
  assert.equal(findChanges(golden, actual, name, hasFixedValues), []);
  // Programs find notes by their ids. Findings are the sentences for which the headline had no room.
  for (const { id, level } of golden.answer?.notes ?? []) {
    const isKept = level === 'finding' || actual.answer.notes.some((note) => note.id === id);
    assert.ok(isKept, `${name} has lost the note "${id}"`);
  }
}

/** Runs a command, whose arguments may name inputs. Returns its output without the paths of this machine. */
async function print(command, results, format) {
  const args = command
    .split(' ')
    .filter(Boolean)
    .map((word) => (readdirSync(INPUTS).includes(word) ? join(INPUTS, word) : word))
    .map((word) => word.replace(/^RESULTS/, () => results));
  const { code, stdout, stderr } = await gossip(...args, '--format', format);
  assert.is(code, 0, `${command}: ${stderr}`);
  return stdout.replaceAll(results, 'RESULTS').replaceAll(DATA, 'testing');
}

async function assertCommand(name, command, results) {
  for (const format of ['json', 'csv'])
    assertGolden(`${name}.${format}`, await print(command, results, format));
}

function assertFolders(kind, results) {
  assertGolden(`${kind}/folders.json`, `${JSON.stringify(readdirSync(results).sort(), null, 2)}\n`);
}

for (const [kind, { run, ...questions }] of Object.entries(KINDS)) {
  test(`${kind}: run, results, compare and plan print what they did`, () =>
    inFolder({}, async (results) => {
      const flags = `${run} --seed 1 --repetitions 5 --jobs 1`;
      const command = `run ${flags} --results RESULTS`;
      assertGolden(`${kind}/run.json`, await print(command, results, 'json'));
      assertGolden(`${kind}/run.csv`, await print(`${command} --resume`, results, 'csv'));
      assertFolders(kind, results);
      await assertCommand(`${kind}/results`, 'results RESULTS', results);
      for (const [name, question] of Object.entries(questions))
        await assertCommand(
          `${kind}/${name}`,
          `compare RESULTS ${question} --no-exit-code`,
          results,
        );
      // The values of a plan are estimates.
      assertGolden(`${kind}/plan.json`, await print(`plan ${flags}`, results, 'json'), false);
    }));
}

test('study: its answer, its estimate and its folders are what they were', () =>
  inFolder({}, async (results) => {
    const study = 'study blocks.yaml --jobs 1 --results RESULTS';
    assertGolden('study/plan.json', await print(`${study} --dry-run`, results, 'json'), false);
    await assertCommand('study/study', study, results);
    assertFolders('study', results);
  }));

// No two measurements are equal, so these are stored ones.
for (const kind of ['live-flood', 'live-swim']) {
  test(`${kind}: run, results and compare print what they did`, () =>
    inFolder({}, async (results) => {
      cpSync(join(STORED, kind), results, { recursive: true });
      const manifest = join('RESULTS', readdirSync(results)[0], 'manifest.json');
      const run = `run --from ${manifest} --on processes --results RESULTS`;
      await assertCommand(`${kind}/run`, run, results);
      await assertCommand(`${kind}/results`, 'results RESULTS', results);
      await assertCommand(`${kind}/ranking`, 'compare RESULTS', results);
    }));
}

test('finds a field that is gone, or has another type or value, but accepts a new one', () => {
  const golden = { rows: [{ mean: 1.5, name: 'a' }] };
  const changesOf = (...rows) => findChanges(golden, { rows }, '');
  assert.equal(changesOf({ mean: 1.5, name: 'a', added: 1 }), []);
  assert.equal(changesOf({ mean: 1.6, name: 'a' }), ['.rows[0].mean was 1.5, and is 1.6']);
  assert.equal(changesOf({ mean: 1.5 }), ['.rows[0].name was of type string, and is undefined']);
  assert.equal(changesOf(), ['.rows had 1 entries, and has 0']);
});

test.run();
