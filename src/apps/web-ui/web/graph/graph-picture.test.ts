import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { svgFile } from '../charts/svg.ts';
import { valueShades } from './colors.ts';
import { type GraphMoment, graphPicture } from './graph-picture.ts';
import { computePaint } from './paint.ts';

const MOMENT: GraphMoment = {
  graph: {
    name: 'three',
    names: ['a', '<b>&"', 'c'],
    sources: [0, 1],
    targets: [1, 2],
    x: [0, 10, 20],
    y: [0, 5, 0],
  },
  paint: computePaint([2, 7, 2], { low: 2, high: 7 }, 2),
  scale: { low: 2, high: 7 },
  final: 2,
  isMean: false,
  sizes: null,
  communities: null,
  exchange: null,
  title: 'three, <script>',
  caption: 'round 1 of 4: 2 of 3 nodes hold 2',
  palette: { ground: 'rgb(255, 255, 255)', text: '#000', quiet: '#555', line: '#ccc' },
  colors: {
    informed: [140, 29, 91],
    news: [217, 116, 0],
    uninformed: [183, 174, 188],
    edge: [143, 133, 149],
    shades: valueShades(false),
  },
};

const svgOf = (moment: GraphMoment) => svgFile(graphPicture(moment), moment.palette.ground);
const count = (text: string, part: string) => text.split(part).length - 1;

test('colors nodes by value, and marks nodes with the final value', () => {
  const svg = svgOf(MOMENT);
  // Two circles per node, and two in the legend.
  assert.is(count(svg, '<circle'), 8);
  assert.is(count(svg, 'r="14" fill="#8c1d5b"'), 2);
  assert.is(count(svg, 'r="14" fill="#4a8ea3"'), 1);
  assert.match(svg, 'holds the final value, 2');
});

test('nodes know a rumor, have just learned it, or do not know it', () => {
  const paint = { ...MOMENT.paint, held: Uint8Array.of(1, 0, 2), isRumor: true };
  const svg = svgOf({ ...MOMENT, paint });
  for (const fill of ['#8c1d5b', '#b7aebc', '#d97400']) {
    assert.is(count(svg, `r="14" fill="${fill}"`), 1);
  }
  assert.match(svg, 'does not know');
});

test('escapes names', () => {
  const svg = svgOf(MOMENT);
  assert.not.match(svg, '<script>');
  assert.not.match(svg, '<b>');
  assert.match(svg, '&lt;b&gt;&amp;&quot;');
});

test('draws the highlighted exchange above the edges', () => {
  assert.match(svgOf(MOMENT), /d="M30 \d+(\.\d+)?L490 /);
  assert.not.match(svgOf(MOMENT), 'stroke-width="5"');
  assert.match(svgOf({ ...MOMENT, exchange: { initiator: 1, partner: 2 } }), 'stroke-width="5"');
});

test('outlines communities in different colors', () => {
  const svg = svgOf({ ...MOMENT, communities: [0, 0, 1] });
  assert.is(count(svg, 'r="21" fill="#4477aa"'), 2);
  assert.is(count(svg, 'r="21" fill="#ee6677"'), 1);
  assert.match(svg, 'outlines: 2 communities');
});

test('the legend names the tolerance for mean', () => {
  assert.match(svgOf({ ...MOMENT, isMean: true }), 'within the tolerance of 2');
});

test('draws a graph with one node', () => {
  const graph = {
    ...MOMENT.graph,
    names: ['a'],
    sources: [],
    targets: [],
    x: [3],
    y: [4],
  };
  const svg = svgOf({ ...MOMENT, graph, paint: computePaint([2], MOMENT.scale, 2) });
  assert.not.match(svg, 'NaN');
  assert.not.match(svg, 'Infinity');
});

test.run();
