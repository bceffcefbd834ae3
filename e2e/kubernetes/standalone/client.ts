// Runs in a pod beside the nodes, and prints JSON.
//   put HOST KEY   puts one entry
//   list HOST      prints all keys
//   write HOST     puts entries until its input ends, and prints the acknowledged keys and the number of failed puts
//   members HOST   prints the members
//   watch HOST…    follows the members of each host, also after its restart, and prints a line for each message
import { readFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { Agent, type RequestOptions, request } from 'node:https';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

const [command, ...args] = process.argv.slice(2);
const [host, key] = args;
const ca = readFileSync('/tls/ca.crt');
const commands = { put: () => put(key), list, write, members, watch };
console.log(JSON.stringify(await commands[command]()));

function post(
  host: string,
  method: string,
  type: string,
  body: string | Buffer,
  options: RequestOptions,
): Promise<IncomingMessage> {
  const headers = {
    'content-type': `application/${type}`,
    'gossip-token': process.env.GOSSIP_TOKEN,
  };
  const url = `https://${host}:50051/gossip.v1.${method}`;
  const sent = request(url, { method: 'POST', headers, ca, ...options });
  return new Promise((resolve, reject) =>
    sent.on('response', resolve).on('error', reject).end(body),
  );
}

/** By default, each call has a new connection. */
async function call(method: string, body: object, agent: Agent | false = false) {
  const signal = AbortSignal.timeout(10_000);
  const response = await post(host, method, 'json', JSON.stringify(body), { agent, signal });
  const answer = await text(response);
  if (response.statusCode !== 200) throw new Error(`${method}: ${answer}`);
  return JSON.parse(answer);
}

function put(key: string, agent?: Agent): Promise<object> {
  return call('EntryService/Put', { key, value: 'written' }, agent);
}

async function list(pageToken?: string): Promise<string[]> {
  const { entries = [], nextPageToken } = await call('EntryService/List', { pageToken });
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

async function members(): Promise<object[]> {
  return (await call('MemberService/List', {})).members;
}

async function watch(): Promise<void> {
  text(process.stdin).then(() => process.exit());
  const follow = async (host: string) => {
    for (; ; await sleep(200)) await printMessages(host).catch(() => {});
  };
  await Promise.all(args.map(follow));
}

/** In a stream of Connect, each message follows a byte of flags and four of its length. */
async function printMessages(host: string): Promise<void> {
  // The address of a deleted pod may never answer.
  const connecting = new AbortController();
  const timer = setTimeout(() => connecting.abort(), 2000);
  const options = { agent: false, signal: connecting.signal };
  const body = Buffer.from('\0\0\0\0\x02{}');
  const response = await post(host, 'MemberService/Watch', 'connect+json', body, options);
  clearTimeout(timer);
  let rest = Buffer.alloc(0);
  for await (const chunk of response) {
    rest = Buffer.concat([rest, chunk]);
    while (rest.length >= 5 && rest.length >= 5 + rest.readUInt32BE(1)) {
      const end = 5 + rest.readUInt32BE(1);
      const { member, synced } = JSON.parse(`${rest.subarray(5, end)}`);
      console.log(
        JSON.stringify({ watcher: host.split('.')[0], at: Date.now(), ...member, synced }),
      );
      rest = rest.subarray(end);
    }
  }
}
