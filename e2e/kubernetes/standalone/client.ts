// Runs in a pod beside the nodes, and prints JSON.
//   put HOST KEY   puts one entry
//   list HOST      prints all keys
//   write HOST     puts entries until its input ends, and prints the acknowledged keys and the number of failed puts
import { readFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { Agent, request } from 'node:https';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

const [command, host, key] = process.argv.slice(2);
const ca = readFileSync('/tls/ca.crt');
const commands = { put: () => put(key), list, write };
console.log(JSON.stringify(await commands[command]()));

/** By default, each call has a new connection. */
async function call(method: string, body: object, agent: Agent | false = false) {
  const headers = { 'content-type': 'application/json', 'gossip-token': process.env.GOSSIP_TOKEN };
  const options = { method: 'POST', headers, agent, ca, signal: AbortSignal.timeout(10_000) };
  const sent = request(`https://${host}:50051/gossip.v1.EntryService/${method}`, options);
  const response = await new Promise<IncomingMessage>((resolve, reject) =>
    sent.on('response', resolve).on('error', reject).end(JSON.stringify(body)),
  );
  const answer = await text(response);
  if (response.statusCode !== 200) throw new Error(`${method}: ${answer}`);
  return JSON.parse(answer);
}

function put(key: string, agent?: Agent): Promise<object> {
  return call('Put', { key, value: 'written' }, agent);
}

async function list(pageToken?: string): Promise<string[]> {
  const { entries = [], nextPageToken } = await call('List', { pageToken });
  const keys = entries.map((entry) => entry.key);
  return nextPageToken ? [...keys, ...(await list(nextPageToken))] : keys;
}

async function write(): Promise<object> {
  const acknowledged: string[] = [];
  const keptAlive = new Agent({ keepAlive: true });
  let failed = 0;
  let isOver = false;
  text(process.stdin).then(() => (isOver = true));
  for (let count = 0; !isOver; count++) {
    // New connections spread over the pods. An open one stays with its pod, even while that pod stops.
    const agent = count % 2 === 0 ? keptAlive : undefined;
    const key = `${process.pid}/${count}`;
    await put(key, agent).then(
      () => acknowledged.push(key),
      () => failed++,
    );
    await sleep(100);
  }
  return { acknowledged, failed };
}
