import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { complete, generate, ring, star } from '../../graph/generators/index.ts';
import { type Graph, graphFromEdges } from '../../graph/index.ts';
import { bounds, type GraphLayout, layOut, startLayout } from './layout.ts';

/** Four complete graphs of ten nodes each, connected as a ring. Nodes 10 i to 10 i + 9 are the i-th graph. */
function cliques(): { graph: Graph; communities: number[] } {
  const sources: number[] = [];
  const targets: number[] = [];
  for (let node = 0; node < 40; node++) {
    for (let other = node + 1; other < 10 * Math.floor(node / 10 + 1); other++) {
      sources.push(node);
      targets.push(other);
    }
    if (node % 10 === 0) {
      sources.push(node);
      targets.push((node + 15) % 40);
    }
  }
  const graph = graphFromEdges(40, Uint32Array.from(sources), Uint32Array.from(targets));
  return { graph, communities: Array.from({ length: 40 }, (_, node) => Math.floor(node / 10)) };
}

const distance = ({ x, y }: GraphLayout, a: number, b: number) =>
  Math.hypot(x[a] - x[b], y[a] - y[b]);

test('a layout is reproducible, finite, and wider than high', () => {
  for (const graph of [ring(30), star(30), complete(2), cliques().graph]) {
    const { x, y } = layOut(graph, null);
    assert.equal(layOut(graph, null), { x, y });
    assert.ok([...x, ...y].every(Number.isFinite));
    assert.ok(Math.max(...x) - Math.min(...x) >= Math.max(...y) - Math.min(...y));
  }
});

test('lays out a single node, a single edge, and a graph without edges', () => {
  const none = new Uint32Array();
  for (const graph of [graphFromEdges(1, none, none), graphFromEdges(5, none, none), complete(2)]) {
    const { x, y } = layOut(graph);
    assert.ok([...x, ...y].every(Number.isFinite));
    assert.is(new Set(x).size, graph.nodeCount);
  }
});

test('separates communities', () => {
  const { graph, communities } = cliques();
  const layout = layOut(graph, communities);
  let within = 0;
  let between = Infinity;
  for (let a = 0; a < 40; a++) {
    for (let b = 0; b < a; b++) {
      const length = distance(layout, a, b);
      if (communities[a] === communities[b]) within = Math.max(within, length);
      else between = Math.min(between, length);
    }
  }
  assert.ok(between > within / 4, `${within} within, ${between} between`);
});

test('nodes keep their distance', () => {
  for (const nodeCount of [20, 60, 150]) {
    const parameters = { nodeCount, newEdges: 1 };
    const { graph } = generate({ family: 'barabasi-albert', parameters, seed: 1, connect: 'none' });
    const layout = layOut(graph);
    const [width, height] = [layout.x, layout.y].map(bounds).map(([least, most]) => most - least);
    const side = Math.sqrt((width * height) / nodeCount);
    for (let a = 0; a < nodeCount; a++) {
      for (let b = 0; b < a; b++) assert.ok(distance(layout, a, b) > 0.4 * side, `${a} and ${b}`);
    }
  }
});

test('a graph has one layout, with any labels, and also step by step', () => {
  for (const nodeCount of [34, 400]) {
    const parameters = { nodeCount, newEdges: 2 };
    const { graph } = generate({ family: 'barabasi-albert', parameters, seed: 1, connect: 'none' });
    const labels = Array.from({ length: nodeCount }, (_, node) => `node ${node}`);
    const settling = startLayout({ ...graph, labels }, null);
    while (settling.step()) settling.layout();
    assert.equal(settling.layout(), layOut(graph));
  }
});

test.run();
