import { test } from 'uvu';
import * as assert from 'uvu/assert';
import {
  createTitles,
  displayName,
  fieldTexts,
  humanizeText,
  nameText,
  type Titled,
  titleText,
  withParameters,
} from './simulation-titles.ts';

const ROUNDS = { factor: '-', schedule: 'ascending', aggregate: 'minimum', start: 'random' };
const TIME = { protocol: 'gossipsub', latency: '50ms', warm_up_ms: '90000', d: '6', dLow: '5' };

function inRounds(fields = {}, more: Partial<Titled> = {}): Titled {
  return { algorithm: 'default', seed: 1n, fields: { ...ROUNDS, ...fields }, ...more };
}
const inTime = (fields = {}): Titled => ({ algorithm: 'default', fields: { ...TIME, ...fields } });
const texts = (...all: Titled[]) => createTitles(all).map((title) => titleText(title));

test('a simulation alone names its faults and unusual settings', () => {
  const [title] = createTitles([
    inRounds({ faults: 'loss 0.07', protocol: 'push', fan_out: '2' }, { faults: ['7 % loss'] }),
  ]);
  assert.is(titleText(title, 'karate'), 'Default strategy on karate · push · 7 % loss · fan-out 2');
  assert.equal(texts(inRounds()), ['Default strategy']);
});

test('titles name what differs, and the parameters that differ from their defaults', () => {
  const weighted = (factor: string) => inRounds({ factor }, { algorithm: 'weighted_factor' });
  assert.equal(texts(inRounds(), weighted('1.5')), ['Default strategy', 'Weighted factor']);
  assert.equal(texts(inRounds(), weighted('3')), [
    'Default strategy',
    'Weighted factor · factor 3',
  ]);
  assert.equal(texts(weighted('2'), weighted('3')), [
    'Weighted factor · factor 2',
    'Weighted factor · factor 3',
  ]);
  assert.equal(texts(inRounds(), inRounds({ start: 'source', source: 'random' })), [
    'Default strategy · random values',
    'Default strategy · a rumor',
  ]);
  assert.equal(texts(inRounds(), inRounds({ skip: '0.5' }))[1], 'Default strategy · skip = 0.5');
});

test('rows of a comparison omit what all share, and name usual values', () => {
  const rows = [
    inRounds({ protocol: 'push' }),
    inRounds({ protocol: 'push', faults: 'loss 0.1' }, { faults: ['10 % loss'] }),
  ];
  assert.equal(
    createTitles(rows, 'together').map(({ details }) => details),
    [['no faults'], ['10 % loss']],
  );
});

test('seeds, names and folders are the last resort, and long seeds are cut', () => {
  const seeded = (seed: bigint, more = {}) => inRounds({}, { seed, ...more });
  const details = (...all: Titled[]) => createTitles(all).map((title) => title.details.join());
  assert.equal(details(seeded(7n), seeded(4821937465019283n)), ['seed 7', 'seed 4821…']);
  assert.equal(details(seeded(4821937465019283n), seeded(4821037465019283n)), [
    'seed 48219…',
    'seed 48210…',
  ]);
  assert.equal(details(seeded(7n, { name: 'a' }), seeded(7n, { name: 'b' })), ['a', 'b']);
  assert.equal(details(seeded(7n, { graphs: ['a'] }), seeded(8n, { graphs: ['b'] })), ['', '']);
});

test('in time, the protocol is the subject, and what follows from a field is left out', () => {
  assert.equal(texts(inTime(), inTime({ d: '4', dLow: '3', warm_up_ms: '1' })), [
    'Gossipsub · d = 6',
    'Gossipsub · d = 4',
  ]);
  const swim = (preset: string, probeInterval: string) =>
    inTime({ protocol: 'swim', preset, probeInterval });
  assert.equal(texts(swim('lan', '1s'), swim('wan', '5s')), [
    'SWIM · lan preset',
    'SWIM · wan preset',
  ]);
  const flood = { protocol: 'flood', latency: '10ms..1.5s', upload_mbit: '20' };
  assert.equal(texts(inTime(), { algorithm: 'default', fields: flood }), [
    'Gossipsub · latency 50 ms',
    'Flood · upload 20 Mbit/s · latency 10 ms to 1.5 s',
  ]);
});

test('timed simulations are named by their protocol, also those of an exchange protocol', () => {
  assert.equal(texts(inRounds({ latency: '50ms' })), ['Push-pull']);
  const named = (name: string, protocol: string, algorithm = 'default') =>
    displayName({ name, algorithm }, protocol);
  assert.is(named('60-nodes-default', 'flood'), '60-nodes-flood');
  assert.is(named('lan-swim-plumtree-d-4-default', 'swim+plumtree'), 'lan-swim-plumtree-d-4');
  assert.is(named('karate-default', ''), 'karate-default');
  assert.is(named('karate-by-default', 'push', 'by_default'), 'karate-by-default');
});

test('a title omits the parameters in which only the presets of another protocol differ', () => {
  const [layered] = texts(
    inTime({ protocol: 'flood+scuttlebutt', fanout: '3' }),
    inTime({ protocol: 'scuttlebutt', preset: 'cassandra', fanout: '1' }),
  );
  assert.is(layered, 'Flood+scuttlebutt');
});

test('long values of parameters are shortened', () => {
  assert.equal(
    [`${Math.LN10}`, '0.12345', '86400s', '3601s'].flatMap((value) => fieldTexts('x', value)),
    ['x = 2.303', 'x = 0.12345', 'x = 24 h', 'x = 3601 s'],
  );
});

test('names keep their words, also those of custom strategies', () => {
  assert.is(nameText('default_complex_memory'), 'default with complex memory');
  assert.is(nameText('least_recently_met'), 'least recently met');
  assert.equal(texts(inRounds({}, { algorithm: 'eDonkey_v2' })), ['eDonkey v2']);
  assert.equal(fieldTexts('constructor', '1'), ['constructor = 1']);
});

test('sentences get names for people, but commands keep theirs', () => {
  assert.is(
    humanizeText(
      'default_memory wins with seed 4821937465019283; try --outcome max_load --seed 12345678',
    ),
    'default with memory wins with seed 4821…; try --outcome max_load --seed 12345678',
  );
});

test('an execution has its own parameters', () => {
  const { fields } = withParameters(inRounds({ factor: '2, 3' }), 'factor=3 side=far left');
  assert.equal([fields.factor, fields.side], ['3', 'far left']);
});

test('a table is named by its file, and by its hash if two files have one name', () => {
  const withTable = (latency, file) => ({
    ...inTime({ latency }),
    tableFiles: { [latency]: file },
  });
  const titles = texts(
    withTable('table:1', 'a.csv'),
    withTable('table:2', 'a.csv'),
    withTable('table:3', 'b.csv'),
  );
  assert.equal(
    titles.map((title) => /\w\.csv( #\d)?/.exec(title)?.[0]),
    ['a.csv #1', 'a.csv #2', 'b.csv'],
  );
});

test('an epidemic is the subject of its title, unlike custom code with the same names', () => {
  const fields = { protocol: 'sir', beta: '0.2', gamma: '1', schedule: 'synchronous' };
  assert.equal(texts(inRounds(fields)), ['SIR · beta = 0.2 · gamma = 1']);
  assert.equal(texts(inRounds({ ...fields, protocol: 'cascade' })), ['Cascade · beta = 0.2']);
  assert.equal(texts(inRounds({ protocol: 'sir' })), ['Default strategy · SIR']);
  assert.match(texts(inRounds(fields, { algorithm: 'mine' }))[0], /^Mine · SIR.*synchronous/);
});

test.run();
