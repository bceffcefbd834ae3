// Who should tell a rumor: the node that knows it, the node that asks for it, or both?
import { readFile } from 'node:fs/promises';
import { readGraph, simulate } from 'gossip';

const graph = await readGraph(await readFile('examples/gnutella.yaml'), 'gnutella.yaml');
console.log('protocol   half of the nodes  99 %  all nodes  messages per node  with the rumor');
for (const protocol of ['push', 'pull', 'push-pull']) {
  const { rows } = await simulate(graph, {
    protocol,
    start: 'source',
    schedule: 'shuffled',
    seed: 1,
  });
  const mean = (column: string) =>
    rows.reduce((sum, row) => sum + Number(row[column]), 0) / rows.length;
  const rounds = [mean('t50'), mean('t99'), mean('num_rounds')].map((round) => round.toFixed(1));
  // An exchange of the default protocol always has two messages, and no column for them.
  const messages = (mean('messages') || 2 * mean('exchanges')) / rows[0].nodes;
  console.log(
    protocol.padEnd(9),
    rounds[0].padStart(18),
    rounds[1].padStart(5),
    rounds[2].padStart(10),
    messages.toFixed(1).padStart(18),
    mean('traffic').toFixed(1).padStart(15),
  );
}
