import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Code } from '@connectrpc/connect';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { compare, readGraph } from '../../library/index.ts';
import { inResults, reader, refused, runInto } from '../../web-ui/server/stored/reading.fixture.ts';
import { gossip, inFolder, KARATE } from '../command.fixture.ts';

/** Publishing stops before the crash, so these runs decide no limit. */
const SPEC = {
  protocol: 'flood',
  items: 3,
  faults: { crash: { count: 1, at: '30s' } },
  repetitions: 2,
  seed: 1,
};
const LIMIT = 'mean_ms<=900';
const UNKNOWN = ': there is no such outcome; use delivered';

test('the command names flags, in its answer and in JSON', () =>
  inFolder({}, async (results) => {
    const flags = '--protocol flood --items 3 --crash 1@30s --repetitions 2 --seed 1'.split(' ');
    const ask = (...question) =>
      gossip('compare', KARATE, ...flags, '--results', results, ...question);
    const { choice, answer } = JSON.parse((await ask('--require', LIMIT, '--format=json')).stdout);
    assert.is(choice.cases[0].candidates[0].objection.fix, 'use --items 30 --duration 2min');
    assert.match(answer.headline[0], 'use --items 30 --duration 2min.');
    assert.match((await ask('--outcome=deliverd')).stderr, `--outcome deliverd${UNKNOWN}`);
  }));

test('a study names its fields, also in its report, unless a flag overrides them', () => {
  const study = (question) => JSON.stringify({ graphs: KARATE, ...SPEC, ...question });
  const files = {
    'limit.yaml': study({ require: LIMIT, report: 'report.html' }),
    'typo.yaml': study({ outcome: 'deliverd' }),
  };
  return inFolder(files, async (folder) => {
    const run = (file, ...flags) =>
      gossip('study', join(folder, file), '--results', join(folder, 'results'), ...flags);
    assert.match((await run('limit.yaml')).stdout, 'use "items: 30" and "duration: 2min".');
    const report = readFileSync(join(folder, 'report.html'), 'utf8');
    assert.match(report, 'duration: 2min');
    assert.not.match(report, /--duration|\[object/);
    assert.match((await run('typo.yaml')).stderr, `"outcome: deliverd"${UNKNOWN}`);
    assert.match(
      (await run('limit.yaml', '--outcome=deliverd')).stderr,
      `--outcome deliverd${UNKNOWN}`,
    );
  });
});

test('the library names options, and its fix works', async () => {
  const karate = await readGraph(readFileSync(KARATE, 'utf8'), 'karate.yaml');
  const ask = (options) => compare(karate, { ...SPEC, require: LIMIT, ...options });
  assert.match((await ask({})).headline[0], "use { items: 30, duration: '2min' }.");
  assert.not.match((await ask({ items: 30, duration: '2min' })).headline[0], 'before the crash');
  const { message } = await ask({ outcome: 'deliverd' }).catch((error) => error);
  assert.is(message, `{ outcome: 'deliverd' }${UNKNOWN}`);
});

test('the web server names controls', () =>
  inResults(async (storage) => {
    const { plan } = await runInto(storage, 'default', {
      spec: { ...SPEC, randomInitialization: undefined },
    });
    const ask = (request) =>
      reader(storage).getAnswer({ contestants: [{ folder: plan.folder }], ...request });
    const { answers, figures } = await ask({ require: [LIMIT] });
    const fix = 'use "Items: 30" and "Duration: 2min".';
    assert.match(JSON.parse(answers[0]).headline[0], fix);
    assert.match(figures[0].caption, fix);
    const typo = ask({ question: { outcome: 'deliverd' } });
    assert.is(await refused(typo, Code.InvalidArgument), `"Outcome: deliverd"${UNKNOWN}`);
  }));

test.run();
