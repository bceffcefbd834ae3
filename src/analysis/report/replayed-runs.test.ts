import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parseHTML } from 'linkedom';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { gossip, inFolder } from '../../apps/cli/command.fixture.ts';

async function run(results: string, flags: string) {
  const all = `--nodes 12 --latency 1ms --seed 1 --jobs 1 ${flags}`.split(' ');
  const { code, stderr } = await gossip('run', ...all, '--results', results);
  assert.is(code, 0, stderr);
}

/** Returns the figure of membership over time, if the report has one. */
async function report(results: string, ...flags: string[]) {
  const file = join(results, 'report.html');
  const { code, stderr } = await gossip('compare', results, '--report', file, ...flags);
  assert.is(code, 0, stderr);
  const { document } = parseHTML(await readFile(file, 'utf8'));
  const figures = [...document.querySelectorAll('figure')];
  const figure = figures.find(({ textContent }) => textContent.includes('the gravest belief'));
  return { figure, stderr };
}

test('a report shows the run with the most false deaths, and says so', () =>
  inFolder({}, async (results) => {
    const rollout = '--rolling-restart all@10s:batch=2:down=7s:wait=30s:stagger=0s';
    await run(results, `--protocol swim --repetitions 3 ${rollout}`);
    const { figure } = await report(results);
    assert.match(figure.textContent, 'run 2, with 2 false deaths');
    assert.match(figure.textContent, 'the run with the most false deaths');
    // The legend has one too.
    assert.is(figure.querySelector('svg').querySelectorAll('.false-deaths').length, 3);
  }));

test('a custom protocol is replayed only if the user loads it', () =>
  inFolder({}, async (results) => {
    const plugin = '--protocols examples/protocols --protocol phi-accrual';
    await run(results, `${plugin} --repetitions 1 --crash 1@1s --duration 30s`);
    const { figure, stderr } = await report(results);
    assert.is(figure, undefined);
    assert.match(stderr, /no figure of membership over time.*only with your permission/);
    assert.ok((await report(results, '--protocols', 'examples/protocols')).figure);
  }));

test.run();
