// Is it better to tell several neighbors at a time?
import { readFile } from 'node:fs/promises';
import { readGraph, simulate } from 'gossip';

const graph = await readGraph(await readFile('examples/gnutella.yaml'), 'gnutella.yaml');
console.log('neighbors per turn  rounds  messages per node  with the rumor');
for (const fanOut of [1, 2, 3, 5]) {
  const { rows } = await simulate(graph, {
    fanOut,
    protocol: 'push',
    start: 'source',
    schedule: 'shuffled',
    seed: 1,
  });
  const mean = (column: string) =>
    rows.reduce((sum, row) => sum + Number(row[column]), 0) / rows.length;
  const messages = (mean('messages') / rows[0].nodes).toFixed(1);
  console.log(
    String(fanOut).padStart(18),
    mean('num_rounds').toFixed(1).padStart(7),
    messages.padStart(18),
    mean('traffic').toFixed(1).padStart(15),
  );
}
