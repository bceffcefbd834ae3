import { readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { filesBelow, gossip, inFolder, KARATE, wordsOf } from '../command.fixture.ts';

/** The code reads its file in each call, because the commands of a test share one process and its modules. */
const READ = `import { readFileSync } from 'node:fs';
const read = () => Number(readFileSync(new URL('../number.txt', import.meta.url), 'utf8'));`;
const FILES = {
  'number.txt': '3',
  'strategies/popular.js': `${READ}
export default { summary: 's', parameters: {}, measures: ['degree'], weigh(view, _, out) {
  for (let k = 0; k < view.degree; k++) out[k] = view.measures.degree[k] ** read();
} };`,
  'protocols/few.js': `${READ}
const forward = (node, item) => {
  for (const peer of node.sample(node.neighbors(), read())) node.send(peer, item, node.itemBytes);
};
export default { summary: 's', publish: forward, receive(node, from, item) {
  if (node.deliver(item, from)) forward(node, item);
} };`,
};

for (const [command, kind, flags] of [
  ['run', 'strategies', '--algorithm popular --redraw run --history none --seed 1'],
  ['run', 'strategies', '--algorithm popular --redraw run --resume'],
  ['compare', 'strategies', '--algorithm default,popular --redraw run --seed 1'],
  ['run', 'protocols', '--protocol few --items 2 --seed 1'],
]) {
  test(`${command} ${flags} reuses stored runs only while the code gives them again`, () =>
    inFolder(FILES, async (folder) => {
      const results = join(folder, 'results');
      const code = [`--${kind}`, join(folder, kind)];
      const args = [
        command,
        KARATE,
        ...code,
        ...flags.split(' '),
        '--repetitions',
        '3',
        '--results',
        results,
      ];
      const start = () => gossip(...args.filter((word) => word !== '--resume'));
      await start();
      assert.match((await gossip(...args)).stderr, /skipped (\d) of \1 runs/);

      for (const name of readdirSync(results)) rmSync(join(results, name, 'runs.csv'));
      const before = filesBelow(results);
      writeFileSync(join(folder, 'number.txt'), '1');
      const refused = await gossip(...args);
      assert.equal([refused.code, refused.stdout], [2, '']);
      assert.equal(filesBelow(results), before);

      const [, stale] = /no longer gives its stored result.* or delete (.*)/.exec(refused.stderr);
      rmSync(stale, { recursive: true });
      assert.is((await start()).code, 0);
    }));
}

test('the command that --resume prints for another simulation has the custom code', () =>
  inFolder(FILES, async (folder) => {
    const results = join(folder, 'results');
    const code = ['--strategies', join(folder, 'strategies'), '--algorithm', 'popular'];
    const args = ['run', KARATE, ...code, '--repetitions', '2', '--results', results];
    await gossip(...args, '--seed', '1');
    rmSync(join(results, readdirSync(results)[0], 'runs.csv'));
    const { stderr } = await gossip(...args, '--seed', '2', '--resume');
    const continued = await gossip(...wordsOf(/^\s*gossip (run --from .*)$/m.exec(stderr)[1]));
    assert.is(continued.code, 0, continued.stderr);
  }));

test.run();
