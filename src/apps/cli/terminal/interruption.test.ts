import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { commandLine, gossip, gossipWithThreads, inFolder, KARATE } from '../command.fixture.ts';

const strategy = (inWeigh: string) => `export default {
  summary: 'x', parameters: {}, measures: ['degree'],
  weigh(view, parameters, out) { ${inWeigh} for (let at = 0; at < view.degree; at++) out[at] = view.measures.degree[at]; },
};`;

/** Sends the signal whenever the command stops listening, which is when the runtime would drop it. */
const PRELOAD = `import process from 'node:process';
const { removeListener } = process;
process.off = process.removeListener = function (name, listener) {
  if (name === 'SIGTERM') process.kill(process.pid, name);
  return removeListener.call(this, name, listener);
};
process.on('exit', () => console.error('listeners at the end: ' + process.listenerCount('SIGTERM')));`;

if (process.platform !== 'win32' && !('Deno' in globalThis)) {
  test('a command that catches signals never stops, so that none falls into a gap', () =>
    inFolder({ 'mine.js': strategy(''), 'Preload.mjs': PRELOAD }, async (folder) => {
      const flags = ['--strategies', folder, '--algorithm', 'mine', '--results', join(folder, 'r')];
      const env = { ...process.env, NODE_OPTIONS: '--import ./Preload.mjs' };
      const child = spawn(...commandLine('run', KARATE, ...flags), { cwd: folder, env });
      let said = '';
      child.stderr.on('data', (text) => (said += text));
      child.stdout.resume();
      assert.equal(await once(child, 'close'), [0, null]);
      assert.match(said, 'listeners at the end: 1');
    }));
}

for (const [what, inWeigh] of [
  ['weights', ''],
  ['an invalid weight', 'out[0] = -1; return;'],
  ['an undeclared measure', 'view.measures.betweenness[0];'],
  ['an exception', "throw new Error('no weights today');"],
]) {
  test(`a custom strategy gives the same answer in a thread: ${what}`, () =>
    inFolder({ 'mine.js': strategy(inWeigh) }, async (folder) => {
      const flags = ['--strategies', folder, '--algorithm', 'mine', '--seed', '1', '--jobs', '1'];
      const args = ['run', KARATE, ...flags, '--format', 'csv', '--results'];
      const direct = await gossip(...args, join(folder, 'a'));
      const threaded = await gossipWithThreads(...args, join(folder, 'b'));
      assert.equal([threaded.code, threaded.stdout], [direct.code, direct.stdout]);
      if (direct.code !== 0)
        assert.is(threaded.stderr.split('\n')[1], direct.stderr.split('\n')[1]);
    }));
}

test('measures and weights of a large graph are the same in a thread', () =>
  inFolder({}, async (folder) => {
    const graph = join(folder, 'large.edgelist');
    const size = ['--node-count', '2600', '--new-edges', '20', '--seed', '1'];
    await gossip('generate', 'barabasi-albert', ...size, '--output', graph);
    const flags =
      '--algorithm weighted_factor,eigenvector_weighted --seed 1 --repetitions 3 --history none';
    const args = ['run', graph, ...flags.split(' '), '--format', 'csv', '--results'];
    const direct = await gossip(...args, join(folder, 'a'));
    const threaded = await gossipWithThreads(...args, join(folder, 'b'));
    assert.equal([direct.code, threaded.stdout], [0, direct.stdout], direct.stderr);
  }));

test.run();
