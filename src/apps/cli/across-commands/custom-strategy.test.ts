/** A custom strategy is still known after the command that loaded it has ended. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { startS3Server } from '../../../storage/s3-server.fixture.ts';
import { gossip, gossipWith, inFolder, KARATE, wordsOf } from '../command.fixture.ts';

const strategy = (measures) =>
  `export default { summary: 's', measures: ${JSON.stringify(measures)}, parameters: {}, weigh(view, _, out) { out.fill(1); } };`;
const FILES = {
  'ring.txt': 'a b\nb c\nc a\n',
  'my code/first.js': strategy(['commonNeighbors']),
  'more/second.js': strategy([]),
};
const RUNS = ['--seed', '1', '--repetitions', '2'];

/** Runs a printed command as a shell without further variables would. */
async function paste(line) {
  const words = wordsOf(line);
  const variables = words.filter((word) => /^[A-Z_]+=/.test(word)).map((word) => word.split('='));
  const args = words.slice(words.findIndex((word) => word === 'run' || word === 'compare'));
  const { code, stderr } = await gossipWith(Object.fromEntries(variables), ...args);
  assert.is(code, 0, `${line}\n${stderr}`);
}

for (const hasFlag of process.platform === 'win32' ? [false] : [false, true]) {
  const title = hasFlag ? 'STRATEGY_DIR beside --strategies' : 'STRATEGY_DIR';
  const algorithms = ['--algorithm', hasFlag ? 'first,second' : 'default,first'];
  const call = (folder, command, ...flags) =>
    gossipWith(
      { STRATEGY_DIR: join(folder, 'my code') },
      command,
      join(folder, 'ring.txt'),
      ...flags,
      '--results',
      join(folder, 'results'),
      ...(hasFlag ? ['--strategies', join(folder, 'more')] : []),
    );

  test(`the command that keeps node services has ${title}`, () =>
    inFolder(FILES, async (folder) => {
      const nodes = ['--deployment', 'node-services', '--nodes-per-host', '3'];
      const { stderr } = await call(folder, 'run', ...algorithms, ...RUNS, ...nodes);
      const line = stderr.trimEnd().split('\n').at(-1);
      assert.match(line, ' --keep 10min');
      await paste(line.replace(' --keep 10min', '').replace(nodes.join(' '), ''));
    }));

  test(`the commands of a search have ${title}`, () =>
    inFolder(FILES, async (folder) => {
      const flags = ['--seed', '1', '--effort', '0.01', '--format', 'json'];
      const { command, clusterCommand } = JSON.parse((await call(folder, 'best', ...flags)).stdout);
      await paste(
        command.replace(/--algorithm \S+ .*?(?=--repetitions)/, `${algorithms.join(' ')} `),
      );
      assert.match(clusterCommand, 'my code');
    }));

  test(`the command in a report has ${title}`, () =>
    inFolder(FILES, async (folder) => {
      const report = join(folder, 'report.html');
      await call(folder, 'compare', ...algorithms, ...RUNS, '--report', report);
      assert.match(readFileSync(report, 'utf8'), /(--strategies |STRATEGY_DIR=)\S*my code/);
    }));
}

test('results in a bucket say what their strategy needs', () =>
  inFolder(FILES, async (folder) => {
    const server = await startS3Server('honored');
    try {
      const code = ['--algorithm', 'default,first', '--strategies', join(folder, 'my code')];
      const where = 's3://bucket/results';
      await gossipWith(server.environment, 'run', KARATE, ...code, ...RUNS, '--results', where);
      const { stdout } = await gossipWith(server.environment, 'compare', where, '--format', 'json');
      const { rows } = JSON.parse(stdout).graphs[0];
      assert.is(
        rows.find(({ algorithm }) => algorithm === 'first').knows,
        "its neighbors' neighbors",
      );
    } finally {
      await server.stop();
    }
  }));

test('the legend of the curves says what a node knows', () =>
  inFolder(FILES, async (folder) => {
    const report = join(folder, 'report.html');
    const code = ['--algorithm', 'default,first', '--strategies', join(folder, 'my code')];
    await gossip('compare', KARATE, ...code, ...RUNS, '--results', folder, '--report', report);
    assert.ok(readFileSync(report, 'utf8').includes('a node knows its neighbors'));
  }));

test.run();
