import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { deriveKey, sequence } from '../../base/random/index.ts';
import { slow } from '../../base/slow.fixture.ts';
import { ring } from '../../graph/generators/index.ts';
import { graphFromEdges } from '../../graph/index.ts';
import { FRAME, GRAPH_BOX } from './frame.ts';
import { placeNodes } from './nodes.ts';
import { toElements } from './raster/marks.ts';
import { openRenderer } from './render.ts';
import { svg } from './svg.ts';

const renderer = await openRenderer();

/** Returns the indices of the pixels that SVG elements cover in a frame. */
function listCovered(elements: string): number[] {
  const pixels = renderer.pixels(svg(FRAME.width, FRAME.height, elements));
  const covered: number[] = [];
  for (let pixel = 0; pixel < pixels.length / 4; pixel++) {
    if (pixels[4 * pixel + 3] > 0) covered.push(pixel);
  }
  return covered;
}

function createStar(labels: string[]) {
  const leaves = Uint32Array.from(labels.slice(1), (_, leaf) => leaf + 1);
  return { ...graphFromEdges(labels.length, new Uint32Array(leaves.length), leaves), labels };
}

const STARS = {
  'long names': Array.from({ length: 50 }, (_, node) => `${'W'.repeat(60)}-${node}`),
  'other scripts': ['東京'.repeat(40), 'Москва', 'दिल्ली', `a${'\u0301'.repeat(20)}`, '<b>&"\0\n'],
};

for (const [kind, labels] of Object.entries(STARS)) {
  slow(test)(`nodes and ${kind} stay inside the box, and do not overlap`, () => {
    const placed = placeNodes(renderer, createStar(labels), null, GRAPH_BOX);
    const names = placed.names.match(/<svg.*?<\/svg>/g)!;
    assert.is(names.length, labels.length);
    const shape = placed.draw(-1.23e-300, [0, 0, 0]);
    const nodes = placed.points.map(({ x, y }) =>
      toElements({ shape, left: x - shape.width / 2, top: y - shape.height / 2 }),
    );
    const covered = [...names, ...nodes].flatMap(listCovered);
    assert.is(new Set(covered).size, covered.length);
    const { left, top, width, height } = GRAPH_BOX;
    const isInside = (pixel: number) => {
      const x = pixel % FRAME.width;
      const y = Math.floor(pixel / FRAME.width);
      return x >= left && x < left + width && y >= top && y < top + height;
    };
    assert.ok(covered.every(isInside));
  });
}

slow(test)('names in other scripts have their own glyphs', () => {
  for (const pair of ['ЖЩ', '東京']) {
    const [first, second] = [...pair].map((name) =>
      listCovered(placeNodes(renderer, createStar([name, name]), null, GRAPH_BOX).names),
    );
    assert.ok(first.length !== second.length, pair);
  }
});

test('a graph without labels shows its numbers, and a large graph only dots', () => {
  const small = placeNodes(renderer, ring(3), null, GRAPH_BOX);
  assert.match(small.names, />0<.*>1<.*>2</);
  assert.match(small.draw(15, [0, 0, 0]).elements, '>15<');
  const large = placeNodes(renderer, ring(51), null, GRAPH_BOX);
  assert.not.match(large.names + large.draw(15, [0, 0, 0]).elements, '<text');
});

/** Graphs of 30 to 300 nodes in 2 to 8 communities, which are anything from sparse to complete. */
const GROUPED = fc.record({
  nodeCount: fc.integer({ min: 30, max: 300 }),
  groups: fc.integer({ min: 2, max: 8 }),
  inside: fc.constantFrom(0.1, 0.3, 1),
  between: fc.constantFrom(0, 0.001, 0.02),
  hasAreas: fc.boolean(),
  seed: fc.nat(),
});

function createGrouped({ nodeCount, groups, inside, between, seed }) {
  const communities = Array.from({ length: nodeCount }, (_, node) => node % groups);
  const draw = sequence(deriveKey([seed]));
  const ends = [[], []];
  for (let node = 0; node < nodeCount; node++) {
    for (let other = 0; other < node; other++) {
      if (draw() >= (communities[node] === communities[other] ? inside : between)) continue;
      ends[0].push(node);
      ends[1].push(other);
    }
  }
  const graph = graphFromEdges(nodeCount, ...ends.map((nodes) => Uint32Array.from(nodes)));
  return { graph, communities };
}

test('on graphs with communities, no node covers another or leaves the box, and dots keep their size', () => {
  const { left, top, width, height } = GRAPH_BOX;
  const property = fc.property(GROUPED, (drawn) => {
    const { graph, communities } = createGrouped(drawn);
    const { points, draw } = placeNodes(
      renderer,
      graph,
      drawn.hasAreas ? communities : null,
      GRAPH_BOX,
    );
    const radius = Number(/ rx?="([\d.]+)"/.exec(draw(0, [0, 0, 0]).elements)[1]);
    // This was the radius of style 2.
    assert.ok(radius + 0.05 >= Math.min(9, 0.16 * Math.sqrt((width * height) / graph.nodeCount)));
    for (const [node, { x, y }] of points.entries()) {
      assert.ok(Math.min(x - left, y - top, left + width - x, top + height - y) >= radius);
      for (const other of points.slice(0, node))
        assert.ok(Math.hypot(other.x - x, other.y - y) >= 2 * radius);
    }
  });
  fc.assert(property, { seed: 1, numRuns: process.env.GOSSIP_RUNS === 'full' ? 300 : 15 });
});

test.run();
