import { mkdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { nameFromGraphFile } from '../../../graph/formats/name.ts';
import { inFolder } from '../command.fixture.ts';
import { expandWildcards } from '../flags/wildcards.ts';

test('a graph is named after its file, with either separator', () => {
  const paths = ['C:\\Users\\ann\\net.txt', '/home/ann/net.txt', 'data\\out.net-x', 'a.b\\net'];
  assert.equal(paths.map(nameFromGraphFile), ['net', 'net', 'net-x', 'net']);
});

test('wildcards become sorted paths, and other arguments stay', () =>
  inFolder({ 'a [1]/y.txt': '', 'a [1]/x.txt': '', 'a [1]/z.csv': '' }, async (folder) => {
    const expand = (pattern) =>
      expandWildcards(join(folder, pattern)).map((path) => basename(path));
    mkdirSync(join(folder, 'a 1'));
    assert.equal(expand('a [1]/*.txt'), ['x.txt', 'y.txt']);
    assert.equal(expand('a*/?.csv'), ['z.csv']);
    assert.equal(['1..1.65?', '-?', 'a[1]'].flatMap(expandWildcards), ['1..1.65?', '-?', 'a[1]']);
  }));

test.run();
