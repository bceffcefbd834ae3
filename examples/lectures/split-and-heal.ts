// What happens to a rumor if the network splits into two halves for twenty rounds?
import { readFile } from 'node:fs/promises';
import { readGraph, simulate } from 'gossip';

const graph = await readGraph(await readFile('examples/gnutella.yaml'), 'gnutella.yaml');
const informed = async (faults: { partition?: { share: number; from: number; until: number } }) => {
  const { rounds } = await simulate(graph, {
    faults,
    start: 'source',
    schedule: 'shuffled',
    until: { fixed: 40 },
    seed: 1,
    rounds: true,
  });
  const shares = rounds.map((run) =>
    run.map((values) => values.filter((value) => value === 0).length / values.length),
  );
  return (round: number) => shares.reduce((sum, run) => sum + run[round], 0) / shares.length;
};
const whole = await informed({});
const split = await informed({ partition: { share: 0.5, from: 5, until: 25 } });
const percent = (share: number) => `${(100 * share).toFixed(1)} %`.padStart(10);
console.log('informed after round  whole     split in rounds 5 to 24');
for (const round of [4, 8, 12, 16, 20, 24, 28, 32, 40]) {
  console.log(String(round).padStart(16), percent(whole(round)), percent(split(round)));
}
