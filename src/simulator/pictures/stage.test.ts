import { inflateSync } from 'node:zlib';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { graphFromEdges } from '../../graph/index.ts';
import { colorRun } from './coloring.ts';
import { communityColors, LIGHT_NODE_COLORS, shadeColor } from './colors.ts';
import { createRoundMarks, GRAPH_BOX, listRunMarks } from './frame.ts';
import { placeNodes } from './nodes.ts';
import { openRenderer } from './render.ts';
import { createScene } from './scene.ts';
import { planSheet } from './sheet.ts';
import { openStage } from './stage.ts';
import { svg } from './svg.ts';

const renderer = await openRenderer();
const graph = graphFromEdges(3, Uint32Array.of(0, 1), Uint32Array.of(1, 2));
const RUN = {
  values: [Float64Array.of(10, 20, 30), Float64Array.of(10, 10, 20)],
  goal: { aggregate: 'minimum', tolerance: 0 },
  caption: '<a> & "b"',
};

function toDrawing(communities, run = RUN) {
  const scene = createScene(
    graph,
    communities,
    placeNodes(renderer, graph, communities, GRAPH_BOX),
  );
  return { ...run, scene, coloring: colorRun(run.values, run.goal) };
}

/** Draws the run. Returns its nodes, and a function that reads the last round in the PNG, by a frame's coordinates. */
async function drawLastRound(communities) {
  const png = Buffer.from((await (await openStage({ graph, communities }))(RUN)).png);
  const readChunk = (type) => {
    const at = png.indexOf(type);
    return png.subarray(at + 4, at + 4 + png.readUInt32BE(at - 4));
  };
  const rows = inflateSync(readChunk('IDAT'));
  const drawing = toDrawing(communities);
  const { left, top } = planSheet(drawing).panels[1];
  function colorAt(x, y) {
    const row = (top + y - GRAPH_BOX.top) * (png.readUInt32BE(16) + 1);
    const entry = rows[row + 1 + left + x - GRAPH_BOX.left];
    return [...readChunk('PLTE').subarray(3 * entry, 3 * entry + 3)];
  }
  return { points: drawing.scene.points, colorAt };
}

test('draws nodes over the edges, in their colors', async () => {
  const { points, colorAt } = await drawLastRound(null);
  assert.equal(
    points.map(({ x, y }) => colorAt(x, y - 12)),
    [LIGHT_NODE_COLORS.informed, LIGHT_NODE_COLORS.news, shadeColor(LIGHT_NODE_COLORS, 0)],
  );
  const [x, y] = ['x', 'y'].map((axis) => Math.round((points[0][axis] + points[1][axis]) / 2));
  assert.ok(
    [-1, 0].some((dy) => colorAt(x, y + dy)[0] < 240),
    'an edge',
  );
});

test('draws outlines of communities, with their number in the legend', async () => {
  const { points, colorAt } = await drawLastRound([0, 0, 1]);
  assert.equal(colorAt(points[2].x, points[2].y - 25), [...communityColors(1).area]);
  assert.match(listRunMarks(toDrawing([0, 0, 1]))[1].shape.elements, 'outlined: 2 communities');
});

test('a round has its numbers, with the holders of the final value on top', () => {
  const marks = createRoundMarks(toDrawing(null))(1).map(({ shape }) => shape.elements);
  assert.match(marks.join(), />round 1 of 1<.*>2 of 3 nodes with the minimum<.*>20<.*>10<.*>10</s);
});

test('no shape reaches beyond its size, where it would spoil another', () => {
  const values = Array(1001).fill(Float64Array.of(-1.23e-300, 123456789, -987654321));
  const goal = { aggregate: 'mean', tolerance: 0.001234 };
  const drawing = toDrawing([0, 1, 2], { values, goal, caption: 'jWW'.repeat(50) });
  const marks = [listRunMarks(drawing), createRoundMarks(drawing)(1000), planSheet(drawing).marks];
  const margin = 20;
  for (const { elements, width, height } of marks.flat().map(({ shape }) => shape)) {
    const stride = width + 2 * margin;
    const moved = `<g transform="translate(${margin} ${margin})">${elements}</g>`;
    const pixels = renderer.pixels(svg(stride, height + 2 * margin, moved));
    for (let pixel = 0; pixel < pixels.length / 4; pixel++) {
      const x = (pixel % stride) - margin;
      const y = Math.floor(pixel / stride) - margin;
      if (x < 0 || y < 0 || x >= width || y >= height)
        assert.is(pixels[4 * pixel + 3], 0, elements);
    }
  }
});

test.run();
