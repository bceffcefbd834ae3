import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { configurations } from '../../../../simulator/model/configuration.fixture.ts';
import { deserializeSetup, findReplayProblem, serializeSetup } from './replay-setup.ts';

/** The learner of the test configurations is not a strategy, so it has no name to export. */
const isExportable = (host) => findReplayProblem(host) === null && !host.behavior?.createLearner;

test('an export keeps every setting of a configuration', async () => {
  // The numbers of nodes are exported as a list of values.
  const exportable = configurations.filter(
    (host) => isExportable(host) && host.start.kind !== 'numbers' && host.graph.nodeCount >= 6,
  );
  await fc.assert(
    fc.asyncProperty(exportable, async (host) => {
      assert.equal(plain(await deserializeSetup(serializeSetup(host), host.graph)), plain(host));
    }),
    { seed: 1 },
  );
});

test('an export keeps several named sources', async () => {
  const plainOnes = configurations.filter(
    (host) => isExportable(host) && host.graph.nodeCount >= 6,
  );
  const [some] = fc.sample(plainOnes, { seed: 1, numRuns: 1 });
  const host = { ...some, start: { kind: 'source', source: { nodes: [1, 4] }, count: 2 } } as const;
  assert.equal((await deserializeSetup(serializeSetup(host), host.graph)).start, host.start);
});

/** Returns a copy without prototypes and functions. */
function plain(value: object): unknown {
  return JSON.parse(JSON.stringify(value, (_, one) => (one === Infinity ? 'endless' : one)));
}

test.run();
