import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { parseGraphResource } from '../../../graph/formats/index.ts';
import { simulationSpec } from '../../../model/settings.ts';
import type { Assignment } from '../../../simulation/plan/assignment.ts';
import { planOn } from '../../../simulation/plan/plan.ts';
import { openStrategies } from '../../../simulation/plugins/index.ts';
import { createDirectoryStorage } from '../../../simulation/storage/index.ts';
import { readAssignedGraphs } from './graphs.ts';

const resource = (nodeLabels: string[]) => ({
  apiVersion: 'gossip.io/v1',
  kind: 'Graph',
  metadata: { name: 'g' },
  spec: { adjacencyList: ['0 1', '1 2', '2'], nodeLabels },
});

test('recognizes an accepted graph for every order of its nodes', async () => {
  const read = parseGraphResource(resource(['c', 'b', 'a']), 'g', () => undefined);
  for (const orderNodes of [undefined, 'file', 'name']) {
    const spec = simulationSpec.parse({ graphSelector: { matchLabels: {} }, orderNodes });
    const plan = await planOn({ name: 's', spec, place: 's' }, [read], openStrategies(), 1);
    const assignment = {
      simulation: { name: 's', namespace: 'n', uid: '' },
      spec: plan.spec,
      graphs: plan.graphs.map(({ sha256 }) => ({ name: 'g', sha256 })),
    } as unknown as Assignment;
    const graphsIn = (labels: string[]) =>
      readAssignedGraphs(assignment, async () => resource(labels), createDirectoryStorage('.'));
    assert.equal(await graphsIn(['c', 'b', 'a']), [{ ...read, file: 'Graph n/g' }]);
    const error = await graphsIn(['c', 'b', 'd']).catch((error: Error) => error);
    assert.match(String(error), 'was edited after the Simulation was accepted');
  }
});

test.run();
