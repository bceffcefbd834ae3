import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { asyncBufferFromFile, parquetReadObjects } from 'hyparquet';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { parse } from 'yaml';
import { gossip, gossipAtTerminal, inFolder, KARATE } from '../command.fixture.ts';

const FRIENDS = { 'friends.txt': 'ann bob\nbob cid\ncid ann\ncid dan\n' };

test('prints measures as JSON for programs and as a table in a terminal', async () => {
  const { code, stdout } = await gossip('measure', KARATE);
  assert.is(code, 0);
  const { karate } = JSON.parse(stdout);
  assert.is(karate.nodeCount, 34);
  assert.is(karate.diameter, 5);
  assert.equal([karate.errors, karate.remarks], [{}, []]);
  const table = await gossipAtTerminal('measure', KARATE, '--only', 'density,diameter');
  assert.match(
    table.stdout,
    /^karate +value +meaning\n─+ {2}─+ {2}─+\ndensity +0\.13904 {2}share .*\ndiameter +5 {2}longest .*\n$/,
  );
});

test('prints or writes selected measures of several graphs as CSV', () =>
  inFolder(FRIENDS, async (folder) => {
    const args = ['measure', KARATE, join(folder, 'friends.txt')];
    args.push('--only', 'diameter', '--only', 'nodeCount');
    const expected =
      'graph,measure,value,error\nkarate,nodeCount,34,0\nkarate,diameter,5,0\nfriends,nodeCount,4,0\nfriends,diameter,2,0\n';
    assert.is((await gossip(...args, '--format', 'csv')).stdout, expected);
    const output = join(folder, 'out.csv');
    assert.is((await gossip(...args, '--output', output)).stdout, '');
    assert.is(readFileSync(output, 'utf8'), expected);
  }));

test('prints estimates with their errors', async () => {
  const args = ['measure', KARATE, '--sample', '12', '--only', 'nodeCount,averagePathLength'];
  const { karate } = JSON.parse((await gossip(...args)).stdout);
  assert.equal(Object.keys(karate.errors), ['averagePathLength']);
  assert.ok(Math.abs(karate.averagePathLength - 2.4082) < karate.errors.averagePathLength);
  assert.match(karate.remarks.join(), 'estimated from 12 of 34 nodes');
  const { stdout } = await gossipAtTerminal(...args);
  assert.match(stdout, /averagePathLength +2\.\d+ +± 0\.\d+ /);
});

test('prints custom measures with the SHA-256 of their files', async () => {
  const own = [
    '--measures',
    fileURLToPath(new URL('../../../../examples/measures', import.meta.url)),
  ];
  const only = ['--only', 'leafShare', '--only', 'density'];
  const { stdout } = await gossip('measure', KARATE, ...own, ...only);
  const { karate } = JSON.parse(stdout);
  assert.equal(Object.keys(karate), ['density', 'leafShare', 'errors', 'remarks', 'files']);
  assert.is(karate.leafShare, 1 / 34);
  assert.match(karate.files['leafShare.ts'], /^[0-9a-f]{64}$/);
  const table = await gossipAtTerminal('measure', KARATE, ...own, ...only);
  assert.match(table.stdout, /leafShare +0\.029412 {2}share of nodes/);
  const published = await gossip('measure', KARATE, ...own, ...only, '--published');
  assert.is(parse(published.stdout).spec.graphProperties.leafShare, '0.0294');
  const { code, stderr } = await gossip('measure', KARATE, ...own, '--only', 'leafshare');
  assert.is(code, 2);
  assert.match(stderr, /--only: unknown measure "leafshare"; did you mean leafShare\?/);
});

test('--nodes writes one row per node as CSV and as Parquet', () =>
  inFolder(FRIENDS, async (folder) => {
    const only = ['--nodes', '--only', 'degree,core_number,clustering,eccentricity'];
    const args = ['measure', join(folder, 'friends.txt'), ...only];
    const { stdout } = await gossip(...args);
    const rows = [
      ['friends', 'ann', 2, 1, 2, 2],
      ['friends', 'bob', 2, 1, 2, 2],
      ['friends', 'cid', 3, 1 / 3, 2, 1],
      ['friends', 'dan', 1, 0, 1, 2],
    ];
    const head = ['graph', 'node', 'degree', 'clustering', 'core_number', 'eccentricity'];
    assert.is(stdout, [head, ...rows].map((row) => `${row.join()}\n`).join(''));
    const output = join(folder, 'nodes.parquet');
    await gossip(...args, '--output', output);
    const read = await parquetReadObjects({ file: await asyncBufferFromFile(output) });
    assert.equal(
      read.map((row) =>
        head.map((name) => (typeof row[name] === 'bigint' ? Number(row[name]) : row[name])),
      ),
      rows,
    );
    const { code, stderr } = await gossip(...args, '--format', 'json');
    assert.is(code, 2);
    assert.match(stderr, '--nodes does not support --format');
  }));

test('--published writes Graph resources with their measures', () =>
  inFolder(FRIENDS, async (folder) => {
    const args = ['measure', join(folder, 'friends.txt'), '--published'];
    const only = 'nodeCount,density,averageClosenessCentrality,averageHubScore';
    const output = join(folder, 'friends.yaml');
    await gossip(...args, '--only', only, '--output', output);
    const { kind, spec } = parse(readFileSync(output, 'utf8'));
    assert.is(kind, 'Graph');
    assert.equal(spec.graphProperties, {
      nodeCount: '4',
      density: '0.6667',
      averageClosenessCentrality: '0.775',
      averageHubScore: '0.25',
    });
    const labels = ['--nodes', '--only', 'degree'];
    const read = await gossip('measure', output, ...labels);
    const written = await gossip('measure', join(folder, 'friends.txt'), ...labels);
    assert.is(read.stdout, written.stdout);
    assert.is((await gossip(...args, '--format', 'csv')).code, 2);
  }));

test('rejects an unknown measure and suggests a similar one', async () => {
  const { code, stderr } = await gossip('measure', KARATE, '--only', 'diametre');
  assert.is(code, 2);
  assert.match(stderr, 'did you mean diameter?');
});

test.run();
