import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { slow } from '../../../base/slow.fixture.ts';
import { PICTURE_STYLE } from '../../../simulator/manifests/manifest.ts';
import { filesBelow, gossip, inFolder } from '../command.fixture.ts';

// The results were written by earlier versions and committed (testing/make-results.ts).
const TESTING = fileURLToPath(new URL('../../../../testing/data/results', import.meta.url));
const resultsIn = (style: number) => join(TESTING, 'pictures', `style-${style}`);
const [SIMULATION] = readdirSync(resultsIn(1));
const [GRAPH, VALUES] = ['friends.txt', 'values.csv'].map((name) => join(TESTING, 'inputs', name));
const GIF = `${SIMULATION}/_gossip/friends/run-1/friends-default_rounds.gif`;

/** Returns the files that differ between two folders, which must have the same file names. */
function listDifferent(folder: string, other: string): string[] {
  const paths = Object.keys(filesBelow(folder));
  assert.equal(paths, Object.keys(filesBelow(other)));
  return paths.filter(
    (path) => !readFileSync(join(folder, path)).equals(readFileSync(join(other, path))),
  );
}

for (let style = 1; style <= PICTURE_STYLE; style++) {
  const results = resultsIn(style);
  const isCurrent = style === PICTURE_STYLE;
  const listRestyled = (...runs: number[]) =>
    (isCurrent ? [] : runs)
      .map((run) => GIF.replace('run-1', `run-${run}`))
      .flatMap((gif) => [gif, gif.replace(/gif$/, 'png')]);

  slow(test)(`style ${style}: lists and verifies results`, async () => {
    assert.match((await gossip('results', results)).stdout, ' 2 of 2 ');
    const { stdout, stderr } = await gossip('verify', results);
    assert.is(stdout, '2 of 2 equal\n', stderr);
    assert.is(
      stderr.match(/GIF and PNG files are not compared/g)?.length,
      isCurrent ? undefined : 1,
    );
  });

  slow(test)(`style ${style}: resumes a simulation, and keeps the pictures of finished runs`, () =>
    inFolder({}, async (folder) => {
      cpSync(`${results}-half-finished`, folder, { recursive: true });
      const flags = ['--values', VALUES, '--repetitions', '2', '--visualize', '--resume'];
      const { stderr } = await gossip('run', GRAPH, ...flags, '--results', folder);
      assert.match(stderr, 'skipped 1 of 2 runs');
      assert.equal(listDifferent(folder, results), listRestyled(2));
      assert.is((await gossip('verify', folder)).stdout, '2 of 2 equal\n');
    }),
  );

  slow(test)(`style ${style}: repeats a simulation`, () =>
    inFolder({}, async (folder) => {
      const manifest = join(results, SIMULATION, 'manifest.json');
      const { code, stderr } = await gossip('run', '--from', manifest, '--results', folder);
      assert.is(code, 0, stderr);
      assert.equal(listDifferent(folder, results), listRestyled(1, 2));
    }),
  );
}

slow(test)('verify notices a missing picture and a changed GEXF file in an earlier style', () =>
  inFolder({}, async (folder) => {
    cpSync(resultsIn(1), folder, { recursive: true });
    rmSync(join(folder, GIF));
    writeFileSync(join(folder, SIMULATION, 'friends/run-2/rounds/friends-round-1.gexf'), '');
    const { stdout } = await gossip('verify', folder);
    assert.match(stdout, /_rounds\.gif: stored nothing.*round-1\.gexf, line 1.*0 of 2 equal/s);
  }),
);

slow(test)(
  'verify notices a changed picture in the current style, whichever version wrote it',
  () =>
    inFolder({}, async (folder) => {
      cpSync(resultsIn(PICTURE_STYLE), folder, { recursive: true });
      const files = filesBelow(folder);
      const { versions } = JSON.parse(files[`${SIMULATION}/manifest.json`]);
      for (const [path, text] of Object.entries(files)) {
        if (text.includes(versions.gossip))
          writeFileSync(join(folder, path), text.replaceAll(versions.gossip, '0.0.1'));
      }
      cpSync(join(resultsIn(1), GIF), join(folder, GIF));
      assert.match(
        (await gossip('verify', folder)).stdout,
        /^\S+_rounds\.gif, .*\n1 of 2 equal\n$/,
      );
    }),
);

test.run();
