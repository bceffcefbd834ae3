// node e2e/server/clients/rejections.ts PYTHON: checks that the channels of grpc-go and grpcio work after rejected calls, with
// servers on Node and Deno. grpc.sh runs it with the Python that it installs.
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { promisify } from 'node:util';
import { check, exitCode } from '../../../testing/report.ts';

const run = promisify(execFile);
const [python] = process.argv.slice(2);
const grpcGo = (await run('testing/go-tool', ['e2e/server/clients/grpc-go'])).stdout.trim();

const NODE = { HOSTNAME: 'a', NEIGHBORS: 'b=127.0.0.1:1', NODE_VALUE: '7' };
const HOST = { GOSSIP_TOKEN: 'secret' };

/** The server's variables, the method and its status. Each is rejected by other code. */
const REJECTIONS = [
  [NODE, 'gossip.Gossip/CurrentValue', 'ResourceExhausted'],
  [NODE, 'gossip.v1.StepService/TakeSteps', 'ResourceExhausted'],
  [NODE, 'grpc.reflection.v1.ServerReflection/ServerReflectionInfo', 'ResourceExhausted'],
  [HOST, 'gossip.v1.HostService/Values', 'Unauthenticated'],
];

async function withServer([program, ...words], variables, call) {
  const command = variables === HOST ? 'host' : 'node';
  const flags = ['--with-parent', '--port=0', '--peer-port=0'];
  const server = spawn(program, [...words, 'bin/gossip.js', command, ...flags], {
    env: { ...process.env, ...variables },
  });
  try {
    const [line] = await once(server.stdout, 'data');
    await call(`127.0.0.1:${JSON.parse(line).port}`);
    return [];
  } finally {
    server.stdin.end();
  }
}

// On Node, the calls outnumber the streams of a connection. Deno closes a connection that has had so many oversized ones.
for (const [runtime, count] of [
  [['node'], '330'],
  [['deno', 'run', '-A'], '40'],
]) {
  for (const [variables, method, status] of REJECTIONS) {
    await check(`${runtime[0]}: grpc-go makes 100 calls after oversized ones of ${method}`, () =>
      withServer(runtime, variables, (address) =>
        run(grpcGo, [address, `/${method}`, status, count]),
      ),
    );
  }
  await check(`${runtime[0]}: grpcio does too, with a list of addresses as its authority`, () =>
    withServer(runtime, NODE, (address) =>
      run(python, ['e2e/server/clients/rejections.py', address]),
    ),
  );
}
process.exit(exitCode());
