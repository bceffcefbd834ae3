import { parentPort } from 'node:worker_threads';
import { prepare } from './prepare.ts';
import type { PrepareTask } from './prepare-pool.ts';
import { prepareSearch } from './prepare-search.ts';

const port = parentPort!;

port.postMessage('ready');
port.on('message', async ({ kind, request }: PrepareTask) =>
  port.postMessage(await (kind === 'search' ? prepareSearch(request) : prepare(request))),
);
