import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { slow } from '../../../../../base/slow.fixture.ts';
import { formatLineupCommands } from './command-lines.ts';
import { runLineup } from './lineup.fixture.ts';
import { findProblem, listInvalid, parseQuestionInput, toUrlParams } from './question-input.ts';
import { createLineup, QUESTIONS, type Question } from './questions.ts';
import { runTimedRequest } from './run-timed.ts';

const { crash, broadcast } = QUESTIONS;
const askedOf = ({ settings }: Question, query: string) =>
  parseQuestionInput(settings, new URLSearchParams(query));
const lineup = (question: Question, query: string) =>
  createLineup(question, askedOf(question, query));

test('what a URL has wrong stays, and is reported', () => {
  const query =
    'nodes=1e9&latency=&loss=abc&preset=constructor&suspicionMult=2.5&probeTimeout=300,-1';
  const asked = askedOf(crash, query);
  assert.equal([asked.given.nodes, asked.other], ['1e9', { name: 'probeTimeout', value: '-1' }]);
  const wrong = crash.settings.filter(({ name }) =>
    ['nodes', 'loss', 'preset', 'probeTimeout', 'suspicionMult'].includes(name),
  );
  assert.equal(
    listInvalid(crash.settings, asked),
    wrong.map(({ label }) => label),
  );
});

test('a hidden setting does not hold up the answer', () => {
  assert.equal(listInvalid(crash.settings, askedOf(crash, 'preset=lan&threshold=-1')), []);
});

test('only one setting has two values, and other lists stay as invalid text', () => {
  const { given, other } = askedOf(broadcast, 'loss=0,5&mesh=8,4&protocol=flood,plumtree');
  assert.equal(given, { protocol: 'flood,plumtree', loss: 0, mesh: '8,4' });
  assert.equal(other, { name: 'loss', value: 5 });
});

test('each example is valid, and the URL holds it', () => {
  for (const question of [crash, broadcast]) {
    for (const query of Object.values(question.examples)) {
      assert.equal(listInvalid(question.settings, askedOf(question, query)), []);
      const params = Object.entries(toUrlParams(question.settings, askedOf(question, query)));
      const written = Object.fromEntries(params.filter(([, value]) => value !== null));
      assert.equal(written, Object.fromEntries(new URLSearchParams(query)));
    }
  }
});

test('two mesh sizes are those of gossipsub, whatever protocol was chosen before', () => {
  const { sides, change } = lineup(broadcast, 'protocol=flood&mesh=8,4');
  assert.is(change, 'a mesh of 4 instead of 8');
  assert.equal(
    sides.map(({ label, options }) => [label, options.protocol, options.parameters]),
    [
      ['mesh of 8', 'gossipsub', { d: 8 }],
      ['mesh of 4', 'gossipsub', { d: 4 }],
    ],
  );
});

test('two equal values are one side', () => {
  const { sides, change } = lineup(broadcast, 'mesh=4,4');
  assert.equal([sides.length, change], [1, undefined]);
});

test('a command names only the parameters that differ from the preset', () => {
  assert.equal(
    formatLineupCommands(lineup(crash, 'preset=wan&loss=0.7&suspicionMult=6&probeInterval=2000')),
    [
      'gossip run --protocol swim --nodes 100 --latency 1ms --loss 0.007 --crash 1@10s --preset wan --parameter probeInterval=2000ms --repetitions 20 --seed 1',
    ],
  );
});

test('a command with push-pull keeps the items of the other protocols', () => {
  assert.match(formatLineupCommands(lineup(broadcast, ''))[0], /--items 20 .*push-pull/);
});

test('presets are compared as they are', () => {
  const { sides } = lineup(crash, 'preset=lan,wan&suspicionMult=2');
  assert.equal(
    sides.map(({ options }) => options.parameters),
    [{}, {}],
  );
});

test('a preset selects its protocol, and only the settings and charts of that protocol', () => {
  const [swim, scuttlebutt] = ['lan', 'cassandra'].map((preset) =>
    lineup(crash, `preset=${preset}&suspicionMult=2&threshold=12`),
  );
  assert.equal(
    [swim, scuttlebutt].map(({ sides: [{ options }] }) => [options.protocol, options.parameters]),
    [
      ['swim', { suspicionMult: 2 }],
      ['scuttlebutt', { threshold: 12 }],
    ],
  );
  assert.match(JSON.stringify(swim.charts), 'suspect');
  assert.not.match(JSON.stringify(scuttlebutt.charts), 'suspect');
});

slow(test)(
  'each end of each control can be played and put in words, also compared with the other',
  async () => {
    for (const question of [crash, broadcast]) {
      for (const setting of question.settings) {
        const ends =
          'stops' in setting
            ? [setting.stops[0], setting.stops.at(-1)]
            : Object.keys(setting.choices);
        const pair = `${ends[0]},${ends.at(-1)}`;
        const values = setting.name === 'nodes' ? [ends[0], `${ends[0]},6`] : [...ends, pair];
        const preset = setting.name === 'threshold' ? '&preset=quickwit' : '';
        for (const value of values) {
          const query = `${setting.name}=${value}&nodes=8${preset}`;
          const { headline, details, warnings } = await runLineup(lineup(question, query), 1);
          assert.not.match(`${headline} ${details} ${warnings}`, /undefined|NaN|null/, query);
        }
      }
    }
  },
);

test('a shorter run, as the picture shows it, is the beginning of the whole one', async () => {
  const [{ options }] = lineup(crash, 'nodes=20&loss=20').sides;
  const [whole, short] = await Promise.all(
    [undefined, '30s'].map(async (duration) => {
      const request = { options: { ...options, duration, repetitions: 1 } };
      return (await runTimedRequest(request, () => {})).runs[0].all_dead_ms;
    }),
  );
  assert.type(whole, 'number');
  assert.is(short, whole);
});

test('the runs so far are told after each run', async () => {
  const reported: number[] = [];
  const options = { protocol: 'flood', nodes: 8, repetitions: 3, seed: 1 };
  await runTimedRequest({ options }, ({ runs }) => reported.push(runs.length));
  assert.equal(reported, [1, 2, 3]);
});

test('a typed comma is refused with a hint, also after a reload', () => {
  const typed = { given: { loss: '0,5' }, other: undefined };
  const { loss } = toUrlParams(crash.settings, typed);
  assert.equal(askedOf(crash, `${new URLSearchParams({ loss: loss! })}`), typed);
  const setting = crash.settings.find(({ name }) => name === 'loss')!;
  assert.match(findProblem(setting, '0,5')!, /; if you mean 0.5, write it with a point\.$/);
});

test.run();
