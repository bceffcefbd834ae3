import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createDirectoryStorage } from '../../storage/directory.ts';
import { runsTable } from './runs-table.ts';
import { findSimulations } from './simulations.ts';

async function listShown(kind) {
  const folder = new URL(`../../../testing/data/results/format-2/${kind}`, import.meta.url);
  const storage = createDirectoryStorage(fileURLToPath(folder));
  const everything = { folder: null, simulations: null, algorithms: null };
  const simulations = await Array.fromAsync(
    findSimulations(storage, everything, assert.unreachable),
  );
  return runsTable(storage, simulations, null).distinguishing.map(({ name }) => name);
}

test('shows the p99 of all deliveries, or that of items for runs without it, but never both', async () => {
  const listP99 = async (kind) => (await listShown(kind)).filter((name) => name.endsWith('p99_ms'));
  assert.equal(await listP99('time-survivors-restart'), ['delivery_p99_ms']);
  assert.equal(await listP99('time-means-flood'), ['p99_ms']);
});

test.run();
