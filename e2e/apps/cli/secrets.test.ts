/** Gives every secret a marked value, proves that it is used, and looks for the mark in all that the processes emit. */
import { spawn } from 'node:child_process';
import { createHash, createHmac } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { createClient } from '@connectrpc/connect';
import { createConnectTransport } from '@connectrpc/connect-node';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { parse } from 'yaml';
import {
  commandLine,
  filesBelow,
  inFolder,
  KARATE,
} from '../../../src/apps/cli/command.fixture.ts';
import { SimulationService } from '../../../src/base/gen/gossip/v1/simulation_pb.ts';
import { accepted, GRAPHS } from '../../../src/kubernetes/runner-pod/assignment.fixture.ts';
import { freePort } from '../../../src/server/free-port.fixture.ts';
import { within } from '../../../src/server/within.fixture.ts';
import { startS3Server } from '../../../src/storage/s3-server.fixture.ts';

type Variables = Record<string, string>;

const MARK = 'zqmarkqz';
const secretOf = (name: string) => `${MARK}-made-up-${name}`;
const TOKEN = secretOf('token');
const FREE_PORTS = ['--port=0', '--peer-port=0'];
const LISTENING = /"listening".*?"port":(\d+)/;
const NODE = { HOSTNAME: 'a', NEIGHBORS: 'b=127.0.0.1:1', REQUIRE_TOKEN: 'True' };
/** The user's own servers and credentials must stay out of the test. */
const INHERITED = Object.fromEntries(
  Object.entries(process.env).filter(
    ([name]) => !/^(MINIO|AWS|OTEL|KUBE)|_(PROXY|TOKEN)$/i.test(name),
  ),
);

// The state of the current test.
let folder: string;
let outputs: string[];
let cleanups: (() => unknown)[];

/** Defines a test that fails if `outputs` or the results in its folder contain the mark. */
function testSecrecy(title: string, body: () => Promise<void>): void {
  test(title, () =>
    inFolder({}, async (created) => {
      [folder, outputs, cleanups] = [created, [], []];
      try {
        await within(title, body());
      } finally {
        for (const cleanup of cleanups.reverse()) await cleanup();
      }
      for (const output of [...outputs, JSON.stringify(filesBelow(join(folder, 'results')))])
        assert.not.match(output, MARK);
    }),
  );
}

/** Starts a command, and waits until it prints the pattern. Returns the pattern's first group. */
function start(variables: Variables, args: string[], pattern: RegExp): Promise<string> {
  const child = spawn(...commandLine(...args), {
    cwd: folder,
    env: { ...INHERITED, ...variables },
  });
  const closed = once(child, 'close');
  cleanups.push(() => Promise.all([child.kill(), closed]));
  const index = outputs.push('') - 1;
  return new Promise((resolve, reject) => {
    function append(text: string): void {
      outputs[index] += text;
      const match = pattern.exec(outputs[index]);
      if (match !== null) resolve(match[1]);
    }
    child.stdout.on('data', append);
    child.stderr.on('data', append);
    child.on('close', (code) => {
      append(`exit code ${code}`);
      reject(new Error(`gossip ${args[0]} did not print ${pattern}: ${outputs[index]}`));
    });
  });
}

/** Runs a command to its end, and returns its output. */
async function run(variables: Variables, args: string[], code = 0): Promise<string> {
  // A server that starts although it should not would never end.
  const output = await start(variables, args, /^(.*(exit code \d+$|"listening"|Gossip is at))/s);
  assert.match(output, `exit code ${code}`, output);
  return output;
}

/** Starts an HTTP server, and returns its address. */
async function listen(answer: (request: IncomingMessage) => [number, string]): Promise<string> {
  const server = createServer((request, response) => {
    const [status, body] = answer(request.resume());
    response.writeHead(status, { 'content-type': 'application/json' }).end(body);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  cleanups.push(() => server.close());
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** Whether a request has the marked user and session token, and the AWS Signature Version 4 of the marked password. */
function isSigned({ method, url, headers }: IncomingMessage): boolean {
  const [, user, scope, names, signature] =
    /Credential=(.*?)\/(.*), SignedHeaders=(.*), Signature=(.*)/.exec(headers.authorization!)!;
  const [path, search] = url!.split('?');
  const query = search?.split('&').map((pair) => (pair.includes('=') ? pair : `${pair}=`));
  const lines = names.split(';').map((name) => `${name}:${headers[name]}`);
  const canonical = [
    method,
    path,
    query?.sort().join('&'),
    ...lines,
    '',
    names,
    headers['x-amz-content-sha256'],
  ];
  const hash = createHash('sha256').update(canonical.join('\n')).digest('hex');
  const signed = ['AWS4-HMAC-SHA256', headers['x-amz-date'], scope, hash].join('\n');
  const expected = [...scope.split('/'), signed].reduce(
    (key, text) => createHmac('sha256', key).update(text).digest(),
    Buffer.from(`AWS4${secretOf('password')}`),
  );
  return (
    user === secretOf('user') &&
    headers['x-amz-security-token'] === secretOf('session') &&
    signature === expected.toString('hex')
  );
}

/** Runs commands that must store objects with the marked credentials. */
async function withS3(use: (endpoint: string) => Promise<unknown>): Promise<void> {
  const requests: IncomingMessage[] = [];
  const server = await startS3Server('honored', (request) => requests.push(request));
  cleanups.push(server.stop);
  await use(server.environment.MINIO_ENDPOINT);
  assert.ok(server.objects.size > 0 && requests.every(isSigned));
  for (const [key, { bytes }] of server.objects) outputs.push(`${key}${bytes}`);
}

function writeFile(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

function writeKubeconfig(server: string, user: object): string {
  const config = {
    'current-context': 'test',
    contexts: [{ name: 'test', context: { cluster: 'test', user: 'test' } }],
    clusters: [{ name: 'test', cluster: { server } }],
    users: [{ name: 'test', user }],
  };
  return writeFile('kubeconfig', JSON.stringify(config));
}

for (const end of ['', '\r\n']) {
  const how = end === '' ? 'clean' : 'with a line break';
  const GOSSIP_TOKEN = TOKEN + end;

  testSecrecy(`${how}: nodes, inspect, the web UI and the runner`, async () => {
    const ports = [await freePort(), await freePort()];
    const [a, b] = ports.map((port) => `127.0.0.1:${port}`);
    // The second node has clean tokens, so the others must end up with exactly these.
    const file = writeFile(
      'b.env',
      `HOSTNAME=s-n1\nNEIGHBORS=s-n0=http://${a}\nNODE_VALUE=2\nGOSSIP_TOKEN=${TOKEN}\nPEER_TOKEN=${secretOf('peer')}`,
    );
    const source = await listen(({ headers }) => [
      headers['gossip-token'] === TOKEN ? 200 : 401,
      `HOSTNAME=s-n0\nNEIGHBORS=s-n1=http://${b}\nNODE_VALUE=1`,
    ]);
    const tokens = { REQUIRE_TOKEN: 'True', GOSSIP_TOKEN, PEER_TOKEN: secretOf('peer') + end };
    for (const [index, from] of [`http://${source}`, file].entries())
      await start(tokens, ['node', `--variables=${from}`, `--port=${ports[index]}`], LISTENING);
    assert.match(await run({ GOSSIP_TOKEN }, ['inspect', a]), 's-n0');
    assert.match(
      await run({ GOSSIP_TOKEN: secretOf('wrong') + end }, ['inspect', a], 2),
      'set GOSSIP_TOKEN',
    );

    const baseUrl = await start(
      { GOSSIP_TOKEN: secretOf('start') + end, GOSSIP_HOSTS_TOKEN: GOSSIP_TOKEN },
      ['serve', '--port=0', '--allow-start', `--hosts=${a}`],
      /Gossip is at (\S+)\n/,
    );
    const ui = createClient(
      SimulationService,
      createConnectTransport({ baseUrl, httpVersion: '1.1' }),
    );
    const cancel = (token: string) =>
      ui.cancelSimulation({ id: '00000000' }, { headers: { 'gossip-token': token } }).catch(String);
    const answers = [await cancel(secretOf('start')), await cancel(TOKEN)].join('\n');
    assert.match(answers, /not_found.*\n.*unauthenticated/);
    outputs.push(answers);
    const watching = new AbortController();
    const headers = { 'gossip-token': secretOf('start') };
    for await (const { problems, nodeServices } of ui.watchHosts(
      {},
      { headers, signal: watching.signal },
    )) {
      assert.not.match(problems.join(), new RegExp(`${MARK}|token`));
      if (nodeServices?.nodes.length) break;
    }
    watching.abort();
    const getServer = {
      method: 'POST',
      headers: { ...headers, 'content-type': 'application/json' },
      body: '{}',
    };
    const pages = [
      fetch(baseUrl),
      fetch(`${baseUrl}${SimulationService.typeName}/GetServer`, getServer),
      fetch(`http://${a}/metrics`),
    ];
    for (const page of await Promise.all(pages)) outputs.push(await page.text());

    await withS3(async (MINIO_ENDPOINT) => {
      const variables = {
        SIMULATION: 's',
        SIMULATION_ID: '1',
        GRAPH_NAME: 'pair',
        ALGORITHM: 'default',
        REPETITIONS: '1',
        ADJ_LIST: '0 1,1,',
        NODES: `s-n0=${a},s-n1=${b}`,
        GOSSIP_TOKEN,
        MINIO_ENDPOINT,
        MINIO_USER: secretOf('user') + end,
        MINIO_PASSWORD: secretOf('password') + end,
        MINIO_SESSION_TOKEN: secretOf('session') + end,
      };
      assert.match(await run(variables, ['runner']), '1 round until all nodes agree');
    });
  });

  testSecrecy(`${how}: a host and its runner`, async () => {
    const port = await start({ GOSSIP_TOKEN }, ['host', ...FREE_PORTS], LISTENING);
    const runner = ['runner', KARATE, '--repetitions=1', `--hosts=127.0.0.1:${port}`];
    assert.match(await run({ GOSSIP_TOKEN: secretOf('wrong') + end }, runner, 1), 'token');
    await run({ GOSSIP_TOKEN }, [...runner, '--results=results']);
  });

  testSecrecy(
    `${how}: a pod with AWS credentials, a token file, a proxy and a collector`,
    async () => {
      const proxy = await listen(({ url, headers }) =>
        headers.authorization === `Bearer ${TOKEN}` &&
        headers['proxy-authorization'] === `Basic ${btoa(`me:${MARK}`)}`
          ? [200, JSON.stringify(parse(GRAPHS[url!.split('/').at(-1)!]))]
          : [401, '{}'],
      );
      const collector = await listen(({ headers }) => [
        401,
        `wrong keys ${headers.a} ${headers.b}`,
      ]);
      const play = { on: 'memory', workers: 1 };
      const assignment = writeFile(
        'assignment.json',
        JSON.stringify({ ...(await accepted()), results: 's3://sims', play }),
      );
      await withS3(async (endpoint) => {
        const variables = {
          GOSSIP_TOKEN,
          GOSSIP_TERMINATION_LOG: writeFile('termination-log', ''),
          KUBECONFIG: writeKubeconfig('http://api.test', {
            tokenFile: writeFile('token', TOKEN + end),
          }),
          HTTP_PROXY: `http://me:${MARK}@${proxy}${end}`,
          AWS_ENDPOINT_URL: `http://${endpoint}`,
          AWS_ACCESS_KEY_ID: secretOf('user') + end,
          AWS_SECRET_ACCESS_KEY: secretOf('password') + end,
          AWS_SESSION_TOKEN: secretOf('session') + end,
          OTEL_EXPORTER_OTLP_ENDPOINT: `http://${collector}`,
          OTEL_EXPORTER_OTLP_HEADERS: `a=${secretOf('a')}${end}`,
          OTEL_EXPORTER_OTLP_TRACES_HEADERS: `b=${secretOf('b')}${end}`,
        };
        const output = await run(variables, [
          'runner',
          `--assignment=${assignment}`,
          `--port=${await freePort()}`,
        ]);
        assert.match(output, 'wrong keys *** ***');
        outputs.push(readFileSync(variables.GOSSIP_TERMINATION_LOG, 'utf8'));
      });
    },
  );
}

testSecrecy('a secret with a line break inside is refused by its name', async () => {
  const address = await listen(() => [401, '']);
  const minio = { MINIO_ENDPOINT: address, MINIO_USER: MARK, MINIO_PASSWORD: MARK };
  const aws = { AWS_ENDPOINT_URL: address, AWS_ACCESS_KEY_ID: MARK, AWS_SECRET_ACCESS_KEY: MARK };
  const cases: [string, string[], Variables?][] = [
    ['GOSSIP_TOKEN', ['inspect', address]],
    ['GOSSIP_TOKEN', ['runner', KARATE, `--hosts=${address}`]],
    ['GOSSIP_TOKEN', ['host', ...FREE_PORTS]],
    ['GOSSIP_TOKEN', ['node', ...FREE_PORTS], NODE],
    ['PEER_TOKEN', ['node', ...FREE_PORTS], NODE],
    ['GOSSIP_HOSTS_TOKEN', ['serve', '--port=0', `--hosts=${address}`]],
    ['MINIO_USER', ['results', 's3://sims'], minio],
    ['AWS_SESSION_TOKEN', ['results', 's3://sims'], aws],
  ];
  await Promise.all(
    cases.map(async ([name, args, others]) => {
      assert.match(
        await run({ ...others, [name]: `${MARK}\n${MARK}` }, args, 2),
        `${name} has a line break`,
      );
    }),
  );
});

testSecrecy('a password in a URL, and a key instead of its path', async () => {
  const server = `me:${MARK}@${await listen(() => [401, '{}'])}`;
  const KUBECONFIG = writeKubeconfig(`http://${server}`, {});
  const commands = [
    ['node', `--variables=http://${server}/?key=${MARK}`],
    ['inspect', server],
    ['inspect', server.replace('@', '/more@')],
    ['results', `s3://${server}/sims`],
    ['logs', 'villages'],
  ];
  for (const output of await Promise.all(commands.map((args) => run({ KUBECONFIG }, args, 2))))
    assert.match(output, '…@127.0.0.1');
  const tls = [`--tls-cert=${KUBECONFIG}`, `--tls-key=-----BEGIN PRIVATE KEY-----\n${MARK}`];
  assert.match(await run(NODE, ['node', ...tls], 2), '--tls-key is PEM text');
});

testSecrecy('a token with an umlaut works for inspect, and the runner refuses it', async () => {
  const token = { GOSSIP_TOKEN: `${MARK} ü` };
  const host = `127.0.0.1:${await start(token, ['host', ...FREE_PORTS], LISTENING)}`;
  await run(token, ['inspect', host]);
  assert.match(await run(token, ['runner', KARATE, `--hosts=${host}`], 2), 'gRPC cannot carry');
});

test.run();
