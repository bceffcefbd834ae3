import { test } from 'uvu';
import * as assert from 'uvu/assert';
import type { Manifest } from '../manifests/manifest.ts';
import { simulationSpec } from '../model/settings.ts';
import { tidyRow, tidyRuns } from './tidy-runs.ts';

function manifest(spec: object, parameters = {}, graph = {}): Manifest {
  return {
    format: 2,
    rules: 1,
    versions: { gossip: '1', louvain: '2' },
    id: '0a1b2c3d',
    spec: simulationSpec.parse({ graphSelector: { matchLabels: {} }, ...spec }),
    executions: [parameters],
    graphs: [{ name: 'g', sha256: 'hash', nodes: 9, edges: 8, start: 'random', ...graph }],
  } as Manifest;
}

/** Returns some cells of each simulation in a table of all. */
function cellsOf(manifests: (Manifest | null)[], names: string, measures: string[] = []) {
  const tidy = tidyRuns(manifests, measures);
  return manifests.map((_, index) =>
    names.split(' ').map((name) => tidy.cellsOf(index, 'g', 1)[name]),
  );
}

test('only a fault that affects no node has a share or count of 0', () => {
  const crashes = [{ share: 0.2, at: 3 }, { count: 2, at: 3, recover: 4 }, { rate: 0.1 }];
  const manifests = [manifest({}), ...crashes.map((crash) => manifest({ faults: { crash } }))];
  assert.equal(cellsOf(manifests, 'crash_share crash_count crash_at crash_rate crash_recover'), [
    [0, 0, -1, 0, -1],
    [0.2, -1, 3, 0, -1],
    [-1, 2, 3, 0, 4],
    [1, -1, -1, 0.1, -1],
  ]);
});

test('fills defaults, also for the published system', () => {
  const set = manifest({ protocol: 'push', fanOut: 2, faults: { loss: 0.1 } });
  assert.equal(cellsOf([manifest({}), set, null], 'protocol fan_out faults loss source start'), [
    ['push-pull', 1, 'none', 0, 'none', 'random'],
    ['push', 2, 'loss 0.1', 0.1, 'none', 'random'],
    ['push-pull', 1, 'none', 0, 'none', 'unknown'],
  ]);
});

test('parameters and measures keep their columns if a setting has the same name', () => {
  const origin = { family: 'grid', parameters: { nodes: 3, newEdges: 2 } };
  const manifests = [manifest({}, { loss: 7 }, { origin }), manifest({ faults: { loss: 0.1 } })];
  const names = 'loss setting_loss protocol setting_protocol nodes graph_nodes new_edges family';
  assert.equal(cellsOf(manifests, names, ['protocol']), [
    [7, 0, undefined, 'push-pull', 9, 3, 2, 'grid'],
    [-1, 0.1, undefined, 'push-pull', 9, -1, -1, 'none'],
  ]);
});

test('fills the outcomes that follow from a row, and no others', () => {
  const outcomesOf = (row: object) => {
    const { messages, lost, reached, residue } = tidyRow({ exchanges: 50, ...row } as never);
    return [messages, lost, reached, residue];
  };
  assert.equal(outcomesOf({ converged: true }), [100, 0, 1, 0]);
  // The nodes agree on another value than the mean.
  assert.equal(outcomesOf({ converged: true, t99: null }), [100, 0, null, null]);
  assert.equal(outcomesOf({ converged: false }), [100, 0, null, null]);
  assert.equal(
    outcomesOf({ converged: true, messages: 9, lost: 2, reached: 0.9 }),
    [9, 2, 0.9, 0.1],
  );
});

test.run();
