import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { slow } from '../../../base/slow.fixture.ts';
import { filesBelow, gossip, inFolder, KARATE } from '../command.fixture.ts';

const STRATEGIES = fileURLToPath(new URL('../../../../examples/strategies', import.meta.url));

/** A ring whose nodes have a numeric attribute and an incomplete one. */
const TEAM = JSON.stringify({
  nodes: ['ann', 'bob', 'cem', 'dan', 'eve'].map((id, index) => ({
    id,
    battery: index / 4,
    idle: 0,
    ...(id !== 'dan' && { age: 30 + index }),
  })),
  links: [0, 1, 2, 3, 4].map((source) => ({ source, target: (source + 1) % 5 })),
});
const CHARGED = `export default {
  summary: 'prefers charged neighbors', parameters: {}, measures: [], attributes: ['battery'],
  weigh(view, _, out) { for (let k = 0; k < view.degree; k++) out[k] = view.attributes.battery[k]; },
};`;

/** Returns the rows of all runs. */
function rowsBelow(results: string): string[] {
  const files = Object.entries(filesBelow(results));
  return files.filter(([path]) => path.endsWith('runs.csv')).map(([, text]) => text);
}

slow(test)(
  'strategies that learn play the same runs in one thread, in several, and on processes',
  () =>
    inFolder({}, async (folder) => {
      const simulate = async (name: string, algorithm: string, ...more: string[]) => {
        const results = join(folder, name);
        const flags = ['--algorithm', algorithm, '--strategies', STRATEGIES, '--repetitions', '3'];
        const all = [...flags, '--seed', '7', '--results', results, ...more];
        const { code, stderr } = await gossip('run', KARATE, ...all);
        assert.is(code, 0, stderr);
        return rowsBelow(results);
      };
      const all = 'community_label_propagation,least_recently_met,least_loaded_memory';
      const one = await simulate('one', all, '--jobs', '1');
      assert.is(one.length, 3);
      assert.equal(await simulate('two', all, '--jobs', '2'), one);
      const builtin = await simulate('memory', 'community_label_propagation');
      const processes = ['--on', 'processes', '--processes', '3'];
      assert.equal(
        await simulate('processes', 'community_label_propagation', ...processes),
        builtin,
      );
      const { code, stdout } = await gossip(
        'verify',
        join(folder, 'one'),
        '--strategies',
        STRATEGIES,
      );
      assert.is(code, 0, stdout);
    }),
);

test('numeric node attributes set weights and rates, change the id, and are stored with the results', () =>
  inFolder({ 'team.json': TEAM, 'own/charged.js': CHARGED }, async (folder) => {
    const results = join(folder, 'results');
    const file = join(folder, 'team.json');
    const own = ['--strategies', join(folder, 'own')];
    const simulate = (...flags: string[]) =>
      gossip('run', file, ...own, '--seed', '3', '--repetitions', '2', ...flags);
    const clocks = ['--schedule', 'asynchronous', '--clock'];
    for (const flags of [
      ['--algorithm', 'charged'],
      [...clocks, 'battery'],
    ]) {
      const { code, stderr } = await simulate('--results', results, ...flags);
      assert.is(code, 0, stderr);
    }
    const graphs = Object.entries(filesBelow(results)).filter(([path]) =>
      /graph\.json$/.test(path),
    );
    assert.is(graphs.length, 2, Object.keys(filesBelow(results)).join('\n'));
    for (const [, text] of graphs) {
      assert.equal(JSON.parse(text).spec.nodeAttributes, { battery: '0,0.25,0.5,0.75,1' });
    }
    const { code, stdout, stderr } = await gossip('verify', results, ...own);
    assert.is(code, 0, stdout + stderr);
    const refused = [
      ['height', /has no numeric node attribute "height": it has battery, idle, age/],
      ['age', /node "dan" of graph team has no numeric value for the attribute age/],
      ['idle', /\(attribute idle\) is 0 for all nodes/],
    ] as const;
    for (const [name, message] of refused) {
      const { code, stderr } = await simulate(...clocks, name);
      assert.is(code, 2, name);
      assert.match(stderr, message);
    }
  }));

test.run();
