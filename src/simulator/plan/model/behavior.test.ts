import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { simulate } from '../../../apps/library/index.ts';
import { GossipError } from '../../../base/errors/index.ts';
import { openStrategies } from '../../plugins/index.ts';
import { parseResources } from '../../requests/resources.ts';
import { planOne } from '../plan.fixture.ts';

const strategies = openStrategies();

/** Reads and plans a Simulation with these fields on a graph of three nodes, and returns the error; null: none. */
async function errorOf(fields: object): Promise<GossipError | null> {
  const resources = [
    { kind: 'Graph', metadata: { name: 'path' }, spec: { adjacencyList: ['0 1', '1 2', '2'] } },
    {
      kind: 'Simulation',
      metadata: { name: 's' },
      spec: { graphSelector: { matchLabels: { name: 'path' } }, ...fields },
    },
  ].map((resource) => JSON.stringify({ apiVersion: 'gossip.io/v1', ...resource }));
  const content = new TextEncoder().encode(resources.join('\n---\n'));
  try {
    const { graphs, simulations } = await parseResources([{ name: 'a.yaml', content }], 1e6);
    await planOne(simulations[0], graphs, strategies, 1);
    return null;
  } catch (error) {
    if (error instanceof GossipError) return error;
    throw error;
  }
}

const rumor = { start: 'source' };
const asynchronous = { schedule: 'asynchronous' };

/** Fields that are refused, the field that the message names, and what would be right. */
const REFUSED: [fields: object, field: string, right: string][] = [
  [{ protocol: 'pus' }, 'protocol', 'did you mean push'],
  [{ fanOut: 0 }, 'fanOut', '1'],
  [{ fanOut: 1001 }, 'fanOut', '1000'],
  [{ fanOut: 1.5 }, 'fanOut', 'int'],
  [{ ...rumor, interest: { k: 0 } }, 'interest.k', '1'],
  [{ ...rumor, interest: { k: 1_000_001 } }, 'interest.k', '1000000'],
  [{ ...rumor, interest: { after: 'never' } }, 'interest.after', 'feedback'],
  [{ ...rumor, interest: { by: 'dice' } }, 'interest.by', 'counter'],
  [{ ...rumor, sources: 0 }, 'sources', '1'],
  [{ ...rumor, sources: 4 }, 'sources', '3 nodes'],
  [{ ...rumor, sources: 2, source: '0' }, 'sources', '"sources" is 2: remove one of the two'],
  [{ sources: 2 }, 'sources', "{ start: 'source' }"],
  [{ ...asynchronous, clock: { rate: 2 } }, 'clock.rate', '1'],
  [{ ...asynchronous, clock: {} }, 'clock.rate', 'missing'],
  [{ clock: { rate: 'degree' } }, 'clock', "{ schedule: 'asynchronous' }"],
  [{ schedule: 'async' }, 'schedule', 'asynchronous'],
  [{ protocol: 'push-sum' }, 'aggregate', "{ aggregate: 'mean' }"],
  [{ protocol: 'flow-updating', aggregate: 'maximum' }, 'aggregate', "{ aggregate: 'mean' }"],
  [{ protocol: 'push-sum', aggregate: 'mean', fanOut: 2 }, 'fanOut', 'remove "fanOut"'],
  [
    { protocol: 'flow-updating', aggregate: 'mean', schedule: 'synchronous' },
    'schedule',
    'another schedule',
  ],
  [
    { protocol: 'push-sum', aggregate: 'mean', ...rumor, interest: {} },
    'interest',
    'push-pull, push or pull',
  ],
  [{ interest: {} }, 'interest', "{ start: 'source' }"],
  [{ ...rumor, aggregate: 'mean', interest: {} }, 'interest', "{ aggregate: 'minimum' }"],
];

for (const [fields, field, right] of REFUSED) {
  test(`rejects ${JSON.stringify(fields)}`, async () => {
    const error = await errorOf(fields);
    assert.ok(error !== null, 'it is accepted');
    assert.is(error.code, 'input');
    const said = `${error.field} ${error.message}`;
    assert.ok(said.includes(`spec.${field}`), said);
    assert.ok(error.message.includes(right), said);
  });
}

test('accepts the extreme values of each field', async () => {
  for (const fields of [
    { fanOut: 1000 },
    { ...rumor, interest: { k: 1_000_000 } },
    { ...rumor, sources: 3 },
    { ...asynchronous, clock: { rate: 'degree' } },
  ]) {
    assert.is(await errorOf(fields), null, JSON.stringify(fields));
  }
});

test('warns if the largest fan-out leaves neighbors out', async () => {
  for (const [leaves, isWarned] of [
    [1000, false],
    [1001, true],
  ]) {
    const star = Array.from({ length: leaves }, (_, leaf) => `0 ${leaf + 1}\n`).join('');
    const { warnings } = await simulate(star, { fanOut: 1000, repetitions: 1, seed: 1 });
    assert.is(/1 node has more than 1000 neighbors/.test(warnings.join()), isWarned);
  }
});

test.run();
