import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { archiveOf } from '../../../analysis/results/archive/archive.fixture.ts';
import { MAX_SEARCH_BYTES, parseSearch } from '../../../analysis/results/searches.ts';
import { filesBelow, gossip, inFolder } from '../command.fixture.ts';

const STORED = 'testing/data/results/search-1';
const KEY = `_searches/${readdirSync(join(STORED, '_searches'))[0]}`;
const TEXT = readFileSync(join(STORED, KEY), 'utf8');
const SEARCH = JSON.parse(TEXT);

test('results with a search of format 1 are listed, verified and compared', async () => {
  const all = readdirSync(STORED).map((name) => join(STORED, name));
  for (const args of [
    ['results', STORED],
    ['verify', STORED],
    ['compare', STORED],
    ['compare', ...all],
  ]) {
    const { code, stderr } = await gossip(...args);
    assert.is(code, 0, stderr);
    assert.not.match(stderr, '_searches');
  }
});

test('the archive of each finalist has its search', () =>
  inFolder({}, async (folder) => {
    const results = join(folder, 'results');
    for (const finalist of SEARCH.folders) {
      const file = join(folder, `${finalist}.tar.gz`);
      await gossip('results', 'export', STORED, finalist, '--output', file);
      const { code, stderr } = await gossip('results', 'import', file, '--results', results);
      assert.is(code, 0, stderr);
      assert.is(filesBelow(results)[KEY], TEXT);
    }
    assert.equal(filesBelow(results), filesBelow(STORED));
  }));

test('an archive cannot bring the search of other simulations', () =>
  inFolder({}, async (folder) => {
    const manifest = `${SEARCH.folders[0]}/manifest.json`;
    const file = join(folder, 'foreign.tar.gz');
    const entries = [
      [manifest, readFileSync(join(STORED, manifest))],
      [KEY, JSON.stringify({ ...SEARCH, folders: ['other'] })],
    ] as const;
    writeFileSync(file, await archiveOf(entries));
    const { code, stderr } = await gossip('results', 'import', file, '--results', folder);
    assert.is(code, 2);
    assert.match(stderr, 'as a finalist');
  }));

test('refuses an invalid search, and names the field', () => {
  const withCommand = (rest: string) => ({ command: `gossip best ${rest}` });
  const parse = (changes: object) =>
    parseSearch(Buffer.from(JSON.stringify({ ...SEARCH, ...changes })), KEY, KEY);
  for (const [changes, expected] of [
    [{ format: 2 }, /format: .*upgrade Gossip/],
    [{ id: '0'.repeat(16) }, /id: it must be the name of the file/],
    [{ folders: ['../x'] }, /folders.0: it must be a name/],
    [{ answer: { ...SEARCH.answer, tables: [] } }, /answer.tables/],
    [{ graphYaml: ' '.repeat(MAX_SEARCH_BYTES) }, /more than \d+ bytes/],
    [{ other: 1 }, /other/],
    ...['a; ls', 'a\nls', '"$(ls)"', `\\'; ls; '`, `"'"; ls; "'"`, `\\\\'a'; ls; '`].map(
      (rest) => [withCommand(rest), /command: it must be a single gossip command/] as const,
    ),
  ] as const)
    assert.throws(() => parse(changes), expected);
  for (const rest of [`'it'\\''s; $1.txt'`, `$'a\\011b'`, `"a b.txt"`]) parse(withCommand(rest));
});

test('a search is stored once, without paths, and says if its commands need other files', () =>
  inFolder(
    { 'values.csv': 'node,value\na,1\nb,2\nc,3\n', 'path.txt': 'a b\nb c\n' },
    async (folder) => {
      const results = join(folder, 'results');
      cpSync(STORED, results, { recursive: true });
      const flags = ['--values', join(folder, 'values.csv'), '--effort', '0.01', '--seed', '1'];
      for (const _ of [1, 2]) {
        const { code, stderr } = await gossip(
          'best',
          join(folder, 'path.txt'),
          ...flags,
          '--results',
          results,
        );
        assert.is(code, 0, stderr);
      }
      const added = Object.values(filesBelow(join(results, '_searches'))).filter(
        (text) => text !== TEXT,
      );
      assert.is(added.length, 1);
      assert.not.match(added[0], JSON.stringify(folder).slice(1, -1));
      const { command, hasOwnFiles, answer } = JSON.parse(added[0]);
      assert.match(command, /^gossip best path.txt .*--values values.csv/);
      assert.ok(hasOwnFiles && answer);
    },
  ));

test.run();
