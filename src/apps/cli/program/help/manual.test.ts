import { existsSync } from 'node:fs';
import { isAbsolute } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { gossip, inFolder } from '../../command.fixture.ts';
import { listProtocols } from '../../plugins/catalog.ts';
import { TOPICS } from './topics.ts';

async function pagesOf(word) {
  const { code, stdout } = await gossip('help', word);
  assert.is(code, 0, word);
  const [, pages] = stdout.split('In the manual:');
  return pages.match(/\S.*?\.md/g).map((page) => page.replaceAll('\\', '/'));
}

test('a word leads to its best page first', async () => {
  for (const [word, page] of [
    ['swim', 'guides/failure-detection'],
    ['SWIM', 'guides/failure-detection'],
    ['sir', 'concepts/epidemics'],
    ['minio', 'guides/node-service'],
    ['node-service', 'guides/node-service'],
    ['p99_ms', 'reference/outcomes'],
    ['faults', 'concepts/faults'],
    ['deployment', 'guides/node-service'],
  ])
    assert.is((await pagesOf(word))[0], `docs/${page}.md`, word);
});

test('every topic and built-in protocol has a page that exists', async () => {
  const protocols = (await listProtocols([])).map(({ name }) => name);
  for (const word of [...Object.keys(TOPICS), ...protocols])
    assert.ok((await pagesOf(word)).every(existsSync), word);
});

test('an unknown word is an error', async () => {
  assert.is((await gossip('help', 'xyzzy')).code, 2);
});

test('paths resolve from any folder', () =>
  inFolder({}, async (folder) => {
    const before = process.cwd();
    process.chdir(folder);
    try {
      const [, manual] = /^manual +(.*)$/m.exec((await gossip('help', 'about')).stdout);
      const [, example] = /such as (.*\.yaml)/.exec((await gossip('run')).stderr);
      const missing = await gossip('measure', 'examples/networks/kite.txt');
      const [, examples] = /copy (.*) into this folder/.exec(missing.stderr);
      assert.not.match((await gossip('run', 'examples/none.txt')).stderr, 'copy');
      for (const path of [manual, example, examples, ...(await pagesOf('swim'))])
        assert.ok(isAbsolute(path) && existsSync(path), path);
    } finally {
      process.chdir(before);
    }
  }));

test.run();
