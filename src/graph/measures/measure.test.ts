import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { graphFromEdges } from '../csr.ts';
import { generate } from '../generators/index.ts';
import type { Graph } from '../graph.ts';
import { measureGraph } from './measure.ts';
import { MEASURES, type MeasureName } from './table.ts';

/** Returns the values of a graph's measures by name. */
async function valuesOf(graph: Graph, only?: readonly MeasureName[]) {
  const { findings, remarks } = await measureGraph(graph, { seed: 1 }, only);
  const values = Object.fromEntries([...findings].map(([name, { value }]) => [name, value]));
  return { values, remarks };
}

function near(actual: number | null, expected: number, what = ''): void {
  assert.ok(Math.abs(actual! - expected) < 1e-9, `${what} ${actual}, not ${expected}`);
}

test('computes all measures of two triangles joined by an edge', async () => {
  const graph = graphFromEdges(
    6,
    Uint32Array.of(0, 0, 1, 3, 3, 4, 2),
    Uint32Array.of(1, 2, 2, 4, 5, 5, 3),
  );
  const { values, remarks } = await valuesOf(graph);
  const expected = {
    nodeCount: 6,
    numEdges: 7,
    density: 7 / 15,
    transitivity: 0.6,
    // Ends of degrees 2-2 twice, 2-3 four times, 3-3 once, around their mean 17 / 7.
    assortativity: -1 / 6,
    diameter: 3,
    averagePathLength: 1.8,
    nodeConnectivity: 1,
    edgeConnectivity: 1,
    averageNodeDegree: 7 / 3,
    stdevNodeDegree: Math.sqrt(4 / 15),
    averageBetweennessCentrality: 0.2,
    stdevBetweennessCentrality: Math.sqrt(0.096),
    averageEccentricity: 8 / 3,
    averagePageRank: 1 / 6,
    averageHubScore: 1 / 6,
    averageAuthorityScore: 1 / 6,
    averageRichClubCoefficient: (7 / 15 + 7 / 15 + 1) / 3,
    overallAverageCommunityClustering: 7 / 9,
    modularity: 5 / 14,
    numCommunities: 2,
    averageCommunitySize: 3,
    stdevCommunitySize: 0,
  };
  for (const [name, value] of Object.entries(expected)) near(values[name], value, name);
  assert.equal(Object.keys(values).toSorted(), Object.keys(MEASURES).toSorted());
  assert.equal(remarks, []);
});

test('returns null for undefined measures and explains why', async () => {
  const star = generate({
    family: 'star',
    parameters: { nodeCount: 9 },
    seed: 1,
    connect: 'none',
  }).graph;
  const ofStar = await valuesOf(star);
  assert.is(ofStar.values.averageHubScore, null);
  assert.ok(ofStar.values.averageEigenvectorCentrality! > 0);
  assert.match(ofStar.remarks.join(), 'bipartite');

  const parts = graphFromEdges(4, Uint32Array.of(0, 1), Uint32Array.of(1, 2));
  const inParts = await valuesOf(parts);
  assert.is(inParts.values.nodeConnectivity, 0);
  for (const name of ['diameter', 'averagePathLength', 'stdevEccentricity']) {
    assert.is(inParts.values[name], null);
  }
  assert.match(inParts.remarks.join(), 'infinite, because the graph has 2 connected components');
  near(inParts.values.averageClosenessCentrality, (2 * (4 / 9) + 2 / 3) / 4);

  const alone = await valuesOf(graphFromEdges(1, Uint32Array.of(), Uint32Array.of()));
  for (const value of Object.values(alone.values)) {
    assert.ok(value === null || Number.isFinite(value));
  }
});

test('estimates or omits slow measures unless exact results are requested', async () => {
  const parameters = { rows: 150, columns: 150, torus: true };
  const { graph } = generate({ family: 'grid', parameters, seed: 1, connect: 'none' });
  const only = ['diameter', 'averagePathLength', 'edgeConnectivity', 'nodeConnectivity'] as const;
  const { findings, remarks } = await measureGraph(graph, { seed: 1, sample: 20 }, only);
  const { value, error } = findings.get('diameter')!;
  assert.ok(value! <= 150 && value! + error >= 150);
  near(findings.get('averagePathLength')!.value, (75 * 22500) / 22499);
  assert.is(findings.get('nodeConnectivity')!.value, null);
  assert.match(remarks.join(), 'connectivity was not computed');
});

test('computes only what the requested measures need', async () => {
  // Betweenness, hub scores and communities would throw or add a remark on this chain of diamonds.
  const sources = Array.from({ length: 1030 }, (_, i) => [3 * i, 3 * i, 3 * i + 1, 3 * i + 2]);
  const targets = Array.from({ length: 1030 }, (_, i) => [
    3 * i + 1,
    3 * i + 2,
    3 * i + 3,
    3 * i + 3,
  ]);
  const graph = graphFromEdges(
    3091,
    Uint32Array.from(sources.flat()),
    Uint32Array.from(targets.flat()),
  );
  const only = ['transitivity', 'nodeCount', 'averageBetweennessCentrality'] as const;
  const { values, remarks } = await valuesOf(graph, only);
  assert.equal(Object.keys(values), ['nodeCount', 'transitivity', 'averageBetweennessCentrality']);
  assert.equal(remarks, []);
  const refused = await valuesOf(graph, ['stdevBetweennessCentrality']).catch((error) => error);
  assert.match(refused.message, 'shortest paths');
});

test.run();
