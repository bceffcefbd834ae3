import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Test } from 'uvu';
import * as assert from 'uvu/assert';
import { advisedFlags } from '../../../graph/formats/content.fixture.ts';
import { gossip, inFolder } from '../command.fixture.ts';

/** Runs a file, and returns the nodes and edges that the command says it has read, and the nodes that were simulated. */
export async function simulate(file: string, ...flags: string[]) {
  const output = ['--repetitions', '1', '--format', 'json'];
  const start = flags.includes('--start') ? [] : ['--start', 'source'];
  const { code, stdout, stderr } = await inFolder({}, (results) =>
    gossip('run', file, ...start, ...output, ...flags, '--results', results),
  );
  const [row] = code === 0 ? JSON.parse(stdout).rows : [];
  const read = /; (\d+) nodes, (\d+) edges, /.exec(stderr)?.slice(1) ?? [];
  return { code, stderr, counts: [...read, String(row?.nodes)] };
}

/**
 * Adds a test for each row of a folder's expected.tsv. Its column `right` says what the plain command must do: `read`
 * the graph, `ask` for flags that read it, or either. With `note`, the file has a header that looks like an ordinary edge.
 *
 * @param notUtf8 the files that must be refused for their encoding, whatever that column says
 */
export function testNetworks(test: Test, folder: string, notUtf8: readonly string[] = []): void {
  const [, ...rows] = readFileSync(join(folder, 'expected.tsv'), 'utf8').trimEnd().split('\n');
  for (const [name, nodes, edges, largest, right] of rows.map((row) => row.split('\t'))) {
    test(`${name}: ${right}`, async () => {
      const file = join(folder, name);
      const expected = [nodes, edges, largest];
      const plain = await simulate(file, ...(right === 'note' ? ['--header'] : []));
      if (notUtf8.includes(name)) return assert.match(plain.stderr, 'the file is not UTF-8 text');
      const isAsked = right === 'ask' || (right === 'read or ask' && plain.code !== 0);
      assert.is(plain.code, isAsked ? 2 : 0, plain.stderr);
      if (!isAsked) return assert.equal(plain.counts, expected);
      const advice = advisedFlags(plain.stderr);
      const counts = [];
      assert.ok(advice.length > 0, plain.stderr);
      for (const flags of advice) {
        const advised = await simulate(file, ...flags);
        assert.is(advised.code, 0, advised.stderr);
        counts.push(advised.counts);
      }
      assert.ok(
        counts.map(String).includes(String(expected)),
        `${plain.stderr}: ${counts.join(' or ')}`,
      );
    });
  }
}
