import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { compare } from '../../../../library/compare.ts';
import { analyzeLineup } from './findings.ts';
import { runLineup } from './lineup.fixture.ts';
import { parseQuestionInput } from './question-input.ts';
import { createLineup, QUESTIONS, type Question } from './questions.ts';

const { crash, broadcast } = QUESTIONS;

async function ask(question: Question, query: string, repetitions = 5) {
  const input = parseQuestionInput(question.settings, new URLSearchParams(query));
  const lineup = createLineup(question, input);
  const options = { ...lineup.sides[0].options, repetitions };
  return { lineup, options, ...(await runLineup(lineup, repetitions)) };
}

let meshes: ReturnType<typeof ask> | undefined;

/** Simulates two mesh sizes once for all tests. */
function askAboutMeshes() {
  meshes ??= ask(broadcast, 'nodes=15&mesh=8,4');
  return meshes;
}

test('protocols get the headline of compare, under the names on the page', async () => {
  const { options, headline, cells } = await ask(broadcast, 'nodes=12');
  const answer = await compare({ ...options, protocol: ['flood', 'gossipsub', 'plumtree'] });
  assert.match(headline, /flooding is fastest.*\n.* bytes with flooding as with Plumtree/);
  assert.is(
    headline,
    answer.headline.join('\n').replaceAll('flood', 'flooding').replace('plumtree', 'Plumtree'),
  );
  // The fourth side, push-pull, is only in the charts.
  const [{ columns, rows }] = answer.tables;
  const column = columns.findIndex(({ id }) => id === 'mean_ms');
  assert.equal(
    cells.mean_ms.slice(0, -1),
    rows.map((row) => row[column]),
  );
});

test('a crash gets the conclusions of compare', async () => {
  const { options, headline } = await ask(crash, 'nodes=8');
  assert.equal(headline.split('\n'), (await compare(options)).headline);
});

test('two values get the headline of compare, and its estimates in one sentence', async () => {
  const { options, headline, effect } = await askAboutMeshes();
  const [{ columns, rows }] = (await compare({ ...options, parameters: { d: [8, 4] } })).tables;
  const [times, bytes] = ['mean_ms', 'bytes_per_item'].map((name) =>
    rows.map((cells) => cells[columns.findIndex(({ id }) => id === name)].lines[0]),
  );
  assert.is(
    effect,
    `With a mesh of 4 instead of 8, items take ${times[1]} on average (up from ${times[0]}), and a node sends ${bytes[1]} per item (down from ${bytes[0]}).`,
  );
  assert.is(
    headline.split('\n')[0],
    `On 15 nodes, mesh of 8 is fastest: a mean time of ${times[0]}.`,
  );
});

test('two failure detectors share a network, and get the ratio of bytes', async () => {
  for (const presets of ['lan,quickwit', 'quickwit,lan']) {
    const { headline, effect, details } = await ask(crash, `nodes=12&preset=${presets}`);
    assert.match(headline, /\n.* times as many bytes with Scuttlebutt \(Quickwit\) as with SWIM/);
    assert.is(effect, undefined);
    assert.not.match(`${headline} ${details}`, 'MTU');
  }
});

test('a difference that may be chance gets no sentence of its own', async () => {
  const tie = await ask(crash, 'nodes=10&probeTimeout=500,100');
  assert.match(tie.headline, 'no significant difference');
  assert.is(tie.effect, undefined);
  const few = await ask(broadcast, 'nodes=15&mesh=8,4', 4);
  assert.match(few.headline, 'a significance test needs at least 5 runs');
});

test('runs that ended with a backlog are not compared', async () => {
  const { headline, effect } = await ask(broadcast, 'nodes=8&size=1000&upload=1000,1');
  assert.is(effect, undefined);
  assert.match(headline, /^No conclusion for upload 1Mbit.* backlog/);
});

test('a time that leaves out missing deliveries gets no sentence of its own', async () => {
  const { lineup, samples } = await askAboutMeshes();
  const runs = samples[0].runs.map((run) => ({ ...run, delivered: 0.6, converged: false }));
  const { effect, cells } = analyzeLineup({
    lineup,
    samples: [{ ...samples[0], runs }, samples[1]],
  });
  assert.is(effect, undefined);
  assert.is(cells.mean_ms[0].lines.at(-1), '60 % delivered');
});

test.run();
