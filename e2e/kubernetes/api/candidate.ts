// node e2e/kubernetes/api/candidate.ts NAMESPACE IDENTITY: a candidate for the Lease `candidates`. While it is the
// leader, it prints a line with the time every few milliseconds.
import { writeSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { connectKubernetes, openCluster } from '../../../src/kubernetes/api/index.ts';
import { campaign } from '../../../src/kubernetes/operator/lead/election.ts';

const PAUSE = 20;
const [namespace, identity] = process.argv.slice(2);
const controller = new AbortController();
process.once('SIGTERM', () => controller.abort());

const connection = await connectKubernetes();
const cluster = openCluster(connection, { fieldManager: 'gossip-check' });
const options = { cluster, namespace, name: 'candidates', identity, signal: controller.signal };
await campaign(options, async (signal) => {
  for (; !signal.aborted; await sleep(PAUSE)) writeSync(1, `${Date.now()}\n`);
});
connection.close();
