import { createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { Code, ConnectError } from '@connectrpc/connect';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { gossipWith } from '../../../src/apps/cli/command.fixture.ts';
import {
  NODE,
  runnerOf,
  startNode,
  testInTime,
  withPeer,
} from '../../../src/node/served-node.fixture.ts';
import { listenOn } from '../../../src/server/listening.ts';

const HERE = ['--host', '127.0.0.1', '--port', '0', '--peer-port', '0'];

for (const [signal, code] of [
  ['SIGTERM', 143],
  ['SIGINT', 130],
] as const) {
  testInTime(`process: ${signal} is not StopApplication: ${code}`, async () => {
    const { child, listening, ended } = startNode(NODE, ...HERE);
    const { port } = await listening;
    await runnerOf(`http://127.0.0.1:${port}`).currentValue({}); // leaves a connection open
    child.kill(signal);
    assert.is((await ended).code, code);
  });
}

testInTime(
  'process: StopApplication finishes the current exchange, rejects later ones, and exits with 0',
  () => {
    const reply = Promise.withResolvers<string>();
    return withPeer(
      () => reply.promise,
      async ({ port: peerPort }, received) => {
        // Its only neighbor is our peer. All peers use the same address and port.
        const node = { ...NODE, HOSTNAME: '127.0.0.2', NEIGHBORS: '127.0.0.1' };
        const flags = ['--host', '127.0.0.2', '--port', '0', '--peer-port', String(peerPort)];
        const { listening, ended } = startNode(node, ...flags);
        const { port } = await listening;
        const runner = runnerOf(`http://127.0.0.2:${port}`);
        const inHand = runner.gossip({});
        while (received.length === 0) await sleep(5);
        const queued = runner.gossip({}).catch(ConnectError.from);
        await runner.currentValue({});
        await runner.stopApplication({});
        const late = await runner.gossip({}).catch(ConnectError.from);
        reply.resolve('127.0.0.1:3');
        await inHand;
        for (const refused of [await queued, late]) {
          assert.instance(refused, ConnectError);
          assert.is((refused as ConnectError).code, Code.Unavailable);
        }
        const { code } = await ended;
        assert.is(code, 0);
        assert.equal(received.map(String), ['127.0.0.2:\t50\n']);
      },
    );
  },
);

testInTime('process: bad input ends it with 2 and a sentence', async () => {
  const taken = createServer();
  const port = String(await listenOn(taken, { host: '127.0.0.1', port: 0 }, ''));
  const at = (ports: object) => ['--host', '127.0.0.1', ...Object.entries(ports).flat()];
  const cases: [Record<string, string>, string[], RegExp][] = [
    [{ ...NODE, NODE_VALUE: 'x' }, HERE, /^gossip: NODE_VALUE is "x"/],
    [
      NODE,
      at({ '--port': port, '--peer-port': '0' }),
      /^gossip: cannot listen on 127.0.0.1, port \d+: .*--port/,
    ],
    [NODE, at({ '--port': '0', '--peer-port': port }), /^gossip: cannot listen .*--peer-port/],
    [NODE, [...HERE, '--allow-origin', 'localhost'], /--allow-origin .* It must be an origin/],
    [NODE, ['--port', '65536'], /--port .* It must be an integer from 0 to 65535/],
  ];
  for (const [variables, flags, why] of cases) {
    const { code, stderr } = await gossipWith(variables, 'node', ...flags);
    assert.is(code, 2, `${flags.join(' ')}: ${stderr}`);
    assert.match(stderr, why);
    assert.not.match(stderr, /^ +at /m);
  }
  // Open connections must not keep the process running.
  const { ended } = startNode(NODE, ...at({ '--port': '0', '--peer-port': port }));
  assert.is((await ended).code, 2);
  taken.close();
});

test.run();
