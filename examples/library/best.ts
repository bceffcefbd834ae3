import { readFile } from 'node:fs/promises';
import { best, readGraph } from 'gossip';

const graph = await readGraph(await readFile('examples/networks/kite.txt'));
const { best: winner } = await best(graph, { start: 'source', faults: { loss: 0.1 }, seed: 1 });
console.log(winner.algorithm, winner.parameters, winner.speedUp?.ratio.toFixed(2));
