import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { shellPath } from '../../../base/text/index.ts';
import { filesBelow, gossip } from '../command.fixture.ts';
import { runMarked } from './marked-strategy.fixture.ts';

const { folder, mark, objects, top } = await runMarked();
test.after(() => rmSync(folder, { recursive: true }));

const honest = objects[`${top}/manifest.json`];
const strategies = ['--strategies', folder];
const mine = [join(folder, 'ring.txt'), ...strategies];
const replaced = (from: string | RegExp, to: string) => () => honest.replace(from, to);
const million = (item: string) => Array(1e6).fill(item).join(',');

/** Untrusted manifests, the expected message when a user runs them, and the flags of that command. */
const HOSTILE: Readonly<Record<string, [make: () => string, says: string, flags?: string[]]>> = {
  'a strategy in its original folder': [
    replaced('"first.js"', JSON.stringify(join(folder, 'first.js'))),
    `then add --strategies ${shellPath(folder)}`,
  ],
  'a strategy in another folder': [
    replaced('first.js', 'none/first.js'),
    'name its folder in --strategies',
  ],
  'a strategy with another hash': [
    replaced(/"sha256": "\w+"/, `"sha256": "${'0'.repeat(64)}"`),
    'first.js was not run',
    mine,
  ],
  'a custom algorithm without a strategy': [
    replaced(/"strategy": \{[^}]*\}/, '"strategy": null'),
    'first.js was not run',
    mine,
  ],
  'a strategy for a built-in algorithm': [
    replaced('"algorithm": "first"', '"algorithm": "default"'),
    'strategy.file: it must be named after the algorithm',
  ],
  'a strategy with another name': [
    replaced('first.js', '.bashrc'),
    'strategy.file: it must be named after the algorithm',
  ],
  'a path as its name': [replaced('"ring-first"', '"../ring"'), 'simulation: it must be a name'],
  'an endless graph file': [
    replaced(/"file": "[^"]*ring.txt"/, '"file": "/dev/zero"'),
    '/dev/zero is missing or has changed',
    strategies,
  ],
  'a seed that does not match the id computed from its id': [
    replaced(/"seed": 1/g, '"seed": 2'),
    'does not match the id computed from its content',
    mine,
  ],
  'a million executions': [
    replaced(/"executions": \[[^\]]*\]/, `"executions": [${million('1')}]`),
    'executions.0',
  ],
  'a million factors': [
    replaced('"repetitions"', `"factor": [${million('"x"')}], "repetitions"`),
    'it is larger, or has more values, than a manifest may have',
  ],
  'deeply nested lists': [
    () => '['.repeat(3e6),
    'it is larger, or has more values, than a manifest may have',
  ],
  'megabytes of spaces': [
    () => ' '.repeat(65 * 2 ** 20),
    'it is larger, or has more values, than a manifest may have',
  ],
};

for (const [what, [make, says, flags = []]] of Object.entries(HOSTILE)) {
  test(`rejects a manifest with ${what}, and runs no code of it`, async () => {
    const manifest = join(folder, 'got', top, 'manifest.json');
    const results = join(folder, 'again');
    mkdirSync(dirname(manifest), { recursive: true });
    writeFileSync(manifest, make());
    const args = ['run', '--from', manifest, '--results', results, ...flags];
    const { code, stdout, stderr } = await gossip(...args);
    assert.equal([code, stdout], [2, ''], stderr);
    assert.match(stderr, says);
    assert.not.ok(existsSync(mark));
    assert.equal(filesBelow(results), {});
  });
}

test.run();
