// When may a node stop telling a rumor? Here it stops after k exchanges in a row with nodes that knew the rumor already.
import { simulate } from 'gossip';

const nodes = Array.from({ length: 300 }, (_, node) => node);
const complete = nodes.flatMap((a) => nodes.slice(a + 1).map((b) => `${a} ${b}`)).join('\n');
console.log('k  never informed  messages with the rumor per node  last round');
for (const k of [1, 2, 3, 4, 5]) {
  const { rows } = await simulate(complete, {
    interest: { after: 'feedback', by: 'counter', k },
    protocol: 'push',
    start: 'source',
    schedule: 'synchronous',
    repetitions: 300,
    seed: 1,
  });
  const mean = (column: string) =>
    rows.reduce((sum, row) => sum + Number(row[column]), 0) / rows.length;
  console.log(
    k,
    `${(100 * mean('residue')).toFixed(1)} %`.padStart(15),
    mean('traffic').toFixed(1).padStart(33),
    mean('t_last').toFixed(1).padStart(11),
  );
}
