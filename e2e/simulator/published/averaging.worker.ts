import { parentPort } from 'node:worker_threads';
import { averageNetwork, type Network } from './average-network.ts';

const port = parentPort!;
port.on('message', async ({ network, runs }: { network: Network; runs: number }) =>
  port.postMessage(await averageNetwork(network, runs)),
);
