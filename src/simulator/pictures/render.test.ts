import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { graphFromEdges } from '../../graph/index.ts';
import { colorRun } from './coloring.ts';
import { communityColors, LIGHT_NODE_COLORS, shadeColor } from './colors.ts';
import { backgroundSvg, FRAME, frameSvg, GRAPH_BOX } from './frame.ts';
import { placeNodes } from './nodes.ts';
import { compositeOver, openRenderer } from './render.ts';
import { createScene } from './scene.ts';
import { svg } from './svg.ts';

const renderer = await openRenderer();
const at = (pixels: Uint8Array, x: number, y: number) => [
  ...pixels.subarray(4 * (y * FRAME.width + x), 4 * (y * FRAME.width + x) + 3),
];

const graph = graphFromEdges(3, Uint32Array.of(0, 1), Uint32Array.of(1, 2));
const placed = placeNodes(renderer, graph, null, GRAPH_BOX);
const points = placed.points.map(({ x, y }) => [Math.round(x), Math.round(y)]);
const values = [Float64Array.of(10, 20, 30), Float64Array.of(10, 10, 20)];
const drawing = {
  scene: createScene(graph, null, placed),
  values,
  coloring: colorRun(values, { aggregate: 'minimum', tolerance: 0 }),
  caption: '<a> & "b"',
};

test('draws nodes over the edges, in their colors', () => {
  const ground = renderer.pixels(backgroundSvg(drawing.scene));
  const pixels = compositeOver(ground, renderer.pixels(frameSvg(drawing, 1)));
  assert.equal(
    points.map(([x, y]) => at(pixels, x, y - 12)),
    [LIGHT_NODE_COLORS.informed, LIGHT_NODE_COLORS.news, shadeColor(LIGHT_NODE_COLORS, 0)],
  );
  const [x, y] = [0, 1].map((axis) => Math.round((points[0][axis] + points[1][axis]) / 2));
  assert.ok(
    [-1, 0].some((dy) => at(pixels, x, y + dy)[0] < 240),
    'an edge',
  );
});

test('a frame between two rounds has the numbers of the nearer one', () => {
  assert.match(frameSvg(drawing, 0.4), />20<.*>30<.*>10<.*>1 of 3 nodes with the minimum</s);
  assert.match(frameSvg(drawing, 0.6), />20<.*>10<.*>10<.*>2 of 3 nodes with the minimum</s);
});

test('draws outlines of communities, with their number in the legend', () => {
  const scene = createScene(graph, [0, 0, 1], placed);
  assert.match(frameSvg({ ...drawing, scene }, 0), 'outlined: 2 communities');
  const pixels = renderer.pixels(backgroundSvg(scene));
  const [x, y] = points[2];
  assert.equal(at(pixels, x, y - 25), [...communityColors(1).area]);
});

test('blends transparent pixels with the background', () => {
  const half = svg(2, 1, '<rect width="1" height="1" fill="#f00" opacity=".5"/>');
  const over = compositeOver(Uint8Array.of(0, 0, 255, 255, 1, 2, 3, 255), renderer.pixels(half));
  assert.equal([...over], [128, 0, 127, 255, 1, 2, 3, 255]);
});

test.run();
