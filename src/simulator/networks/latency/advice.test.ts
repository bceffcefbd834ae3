/** Follows the advice that ambiguous latencies get, and checks the result. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { gossip, inFolder, wordsOf } from '../../../apps/cli/command.fixture.ts';

const FLOOD = '--protocol flood --items 1 --repetitions 1 --seed 1';

const readSample = (path: string) =>
  readFileSync(new URL(`../../../../testing/data/${path}`, import.meta.url), 'utf8');

/** Floods with a text in place of FILE, verifies the result, and returns the messages and the mean time. */
function flood(text: string, flags: string): Promise<{ stderr: string; ms?: number }> {
  return inFolder({ input: text }, async (folder) => {
    const results = join(folder, 'results');
    const args = wordsOf(`${flags} ${FLOOD}`).map((word) =>
      word === 'FILE' ? join(folder, 'input') : word,
    );
    const { code, stderr } = await gossip('run', ...args, '--results', results);
    if (code !== 0) return { stderr };
    assert.is((await gossip('verify', results)).stdout, '1 of 1 equal\n');
    const [row] = JSON.parse((await gossip('results', results, '--format', 'json')).stdout);
    return { stderr, ms: row.mean_ms };
  });
}

test('a sparse list of pairs works as a graph', async () => {
  const pairs = ['pq', 'qr', 'rs', 'st'];
  for (const text of [
    readSample('latencies/sparse-latency-a.csv'),
    pairs.map(([a, b]) => `${a} ${b} 10`).join('\n'),
    `weight,client,server,avg,mdev\n${pairs.map(([a, b]) => `3,${a},${b},20,1`).join('\n')}`,
    JSON.stringify({ data: pairs.map(([a, b]) => ({ a, b, rtt: { avg: 20 } })) }),
    JSON.stringify(pairs.map(([from, to]) => ({ from, to, rtt: { avg: 20 } }))),
    JSON.stringify({
      unit: 'us',
      edges: pairs.map(([source, target]) => ({ source, target, delay: 1e4 })),
    }),
    JSON.stringify({
      unit: 's',
      data: Object.fromEntries(pairs.map(([a, b]) => [a, { [b]: 0.01 }])),
    }),
  ]) {
    const { stderr } = await flood(text, '--nodes 3 --latency FILE');
    const [, advice] = /as the graph, without --nodes, and use (.*)/.exec(stderr)!;
    const followed = await flood(text, `FILE --source p ${advice}`);
    assert.is(followed.ms, 25, followed.stderr);
  }
});

test('an outlier does not hide that the numbers are seconds', async () => {
  const text = readSample('latencies/seconds-outlier-a.txt');
  const flags = '--nodes 4 --source 0 --latency FILE';
  const [, advice] = /If they are, use (.*?);/.exec((await flood(text, flags)).stderr)!;
  assert.is((await flood(text, `${flags} ${advice} --round-trip false`)).ms, 150);
});

test('the name of a pair states its order', async () => {
  const text = readSample('latencies/pair-position-a.json');
  const flags = 'FILE --source 0 --latency distance';
  const { stderr } = await flood(text, flags);
  const [, name, longitudeFirst, latitudeFirst] =
    /("\w+") could be in either order: rename it to ("\w+") if the longitude .* ("\w+")/.exec(
      stderr,
    )!;
  assert.is((await flood(text.replaceAll(name, longitudeFirst), flags)).ms, 5.004);
  // At 60 degrees north, a degree of longitude is half as long.
  const north = text.replaceAll(',0]', ',60]');
  assert.is((await flood(north.replaceAll(name, longitudeFirst), flags)).ms, 2.5);
  assert.is((await flood(north.replaceAll(name, latitudeFirst), flags)).ms, 5.004);
});

test('counts and distances are not suggested as latencies', async () => {
  const table = 'from,to,rtt_samples,rtt_avg\np,q,400,20';
  for (const flags of ['--nodes 2 --latency FILE', 'FILE --latency edges'])
    assert.match((await flood(table, flags)).stderr, /as in \S+ (edges:)?rtt_avg$/m);
  assert.not.match((await flood('from,to,dist\np,q,400', 'FILE --latency edges')).stderr, 'edges:');
});

test('the edges below a table of nodes keep their latencies', async () => {
  const repetita = readSample('networks/two-sections-a.graph');
  assert.is((await flood(repetita, 'FILE --source 0_site --latency edges')).ms, 0.168);
  const defo = repetita.replace(/_site .*/g, '_site 0.0 0.0');
  assert.is((await flood(defo, 'FILE --source 0_site --latency edges')).ms, 168);
  const other = repetita.replace('NODES', 'ROUTERS');
  const flags = 'FILE --source 0 --latency edges:delay';
  const [, advice] = /this header, use (.*)/.exec((await flood(other, flags)).stderr)!;
  assert.match((await flood(other, `${flags} ${advice}`)).stderr, '8 nodes, 7 edges');
});

test.run();
