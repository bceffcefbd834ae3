import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { deriveKey } from '../../../../base/random/index.ts';
import { components } from '../../../components.ts';
import { checkSimple } from '../../check-simple.fixture.ts';
import { joinCommunities } from './join-communities.ts';
import { planted } from './planted.fixture.ts';
import { layOut } from './sizes.ts';

test('connects sparse graphs, and keeps degrees and numbers of neighbors inside', () => {
  const layout = layOut([40, 40, 40]);
  const degrees = Uint32Array.from({ length: 120 }, (_, node) => 1 + (node % 4));
  const inside = degrees.map((degree) => degree - (degree > 2 ? 1 : 0));
  for (let seed = 0; seed < 50; seed++) {
    const joined = joinCommunities(degrees, inside, layout, deriveKey([seed]));
    assert.ok(joined !== null);
    const { graph, endsInside } = joined;
    checkSimple(graph);
    assert.is(components(graph).count, 1);
    const found = planted({ graph, communities: layout.communities });
    assert.equal(found.degrees, [...degrees]);
    assert.equal(found.inside, [...inside]);
    assert.is(
      endsInside,
      inside.reduce((sum, n) => sum + n, 0),
    );
  }
});

test('does not join communities without edges between them', () => {
  const two = new Uint32Array(20).fill(2);
  const joined = joinCommunities(two, two, layOut([10, 10]), deriveKey([1]));
  assert.is(components(joined!.graph).count, 2);
});

test.run();
