import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { render, spellOption } from '../../base/errors/index.ts';
import { ring } from '../../graph/generators/index.ts';
import {
  describeSkippedPictures,
  gexfBytes,
  isDrawn,
  maxPicturedRounds,
  tooManyRounds,
} from './limits.ts';

const sized = (nodeCount: number, edgeCount: number) => ({ ...ring(3), nodeCount, edgeCount });

test('draws small graphs without a notice', () => {
  for (const graph of [ring(3), sized(1000, 3000), sized(2000, 20_000)]) {
    assert.ok(isDrawn(graph));
    assert.is(describeSkippedPictures('g', graph), null);
  }
  assert.is(maxPicturedRounds(ring(3)), 1000);
  assert.match(
    tooManyRounds('g', ring(3)),
    /^on the graph g, runs that took more than 1000 rounds/,
  );
});

test('large graphs have only GEXF files, and very large graphs have none', () => {
  for (const graph of [sized(2001, 2001), sized(500, 20_001)]) {
    assert.not.ok(isDrawn(graph));
    assert.match(
      describeSkippedPictures('g', graph)!,
      /the graph g has .* only as GEXF files: .* up to 2000 nodes and 20000/,
    );
  }
  assert.is(maxPicturedRounds(sized(10_000, 30_000)), 49);
  assert.is(maxPicturedRounds(sized(400_000, 1_600_000)), 0);
  assert.is(gexfBytes(sized(400_000, 1_600_000)), 0);
  assert.match(
    render(describeSkippedPictures('g', sized(400_000, 1_600_000))!, spellOption),
    /^"visualize" has no effect: the graph g has/,
  );
});

test.run();
