// node e2e/kubernetes/refused.ts: checks errors in Simulations that only the operator can detect, on the cluster that
// KUBECONFIG names. A condition must name the field, and the Simulation must be run after the fix.
import {
  apply,
  circle,
  ended,
  notComplete,
  PATIENCE,
  remove,
  simulation,
  simulationOf,
  until,
} from '../../testing/kubernetes/kubectl.ts';
import { check, exitCode } from '../../testing/report.ts';

const graph = (name: string, spec: object) => ({
  apiVersion: 'gossip.io/v1',
  kind: 'Graph',
  metadata: { name },
  spec,
});

/** By name of the Simulation: its graph, its spec, and the expected message. */
const CASES: Readonly<Record<string, { graph: string; spec: object; says: RegExp }>> = {
  'no-graph': { graph: 'nowhere', spec: {}, says: /graphSelector.*nowhere/s },
  'graph-in-parts': {
    graph: 'parts',
    spec: { start: 'source', source: 2 },
    says: /source 2 has no neighbors.*parts/s,
  },
  'wrong-values': {
    graph: 'values',
    spec: { randomInitialization: false },
    says: /valueList.*2 values.*3 nodes/s,
  },
  'unknown-source': { graph: 'ring', spec: { start: 'source', source: 99 }, says: /source 99/ },
  'absurdly-many': {
    graph: 'ring-12000',
    spec: {},
    says: /12,000 hosts/,
  },
};

apply(
  circle('ring', 20),
  circle('ring-12000', 12_000),
  graph('parts', { adjacencyList: ['0 1,', '1,', '2,'] }),
  graph('values', { adjacencyList: ['0 1 2,', '1,', '2,'], valueList: '4,5' }),
);
for (const [name, { graph, spec, says }] of Object.entries(CASES)) {
  await check(`refused: ${name}`, async () => {
    apply(simulationOf(name, { name: graph }, spec));
    await until('it is refused', PATIENCE, () => simulation(name).status?.state === 'Refused');
    const { conditions = [] } = simulation(name).status ?? {};
    const { message = '' } = conditions.find(({ type }) => type === 'Accepted') ?? {};
    return says.test(message) ? [] : [`it says: ${message}`];
  });
}
await check('it is run after its graph is created', async () => {
  apply(circle('nowhere', 5));
  const wrong = notComplete(await ended('no-graph', PATIENCE, ['Complete', 'Failed']));
  await remove(...Object.keys(CASES));
  return wrong;
});
process.exitCode = exitCode();
