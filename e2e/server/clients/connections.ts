// node e2e/server/clients/connections.ts PYTHON GRPCURL: checks that a node on Deno survives 1,000 connections of each
// independent client, and that our clients on Deno survive as many. grpc.sh runs it with the clients that it installs.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { check, exitCode } from '../../../testing/report.ts';
import {
  checkClient,
  checkServer,
  grpcJs,
  SERVING,
  startDriven,
} from '../../node/deno/connections.ts';

const COUNT = 1000;

const [pythonPath, grpcurlPath] = process.argv.slice(2);
const python = startDriven(pythonPath, ['e2e/server/clients/connections.py']);

async function grpcio(address, { isBusy }) {
  assert.equal(await python.ask(`${address} ${isBusy ? 'Watch' : 'Check'}`), SERVING);
  return () => python.ask('close');
}

/** grpcurl has no idle connections: it closes cleanly after its call, or is killed during it. */
async function grpcurl(address, { isClean }) {
  const args = ['-plaintext', address, `grpc.health.v1.Health/${isClean ? 'Check' : 'Watch'}`];
  const child = spawn(grpcurlPath, args);
  const ended = once(child, 'close');
  const [said] = await Promise.race([once(child.stdout, 'data'), once(child.stderr, 'data')]);
  assert.match(`${said}`, /"SERVING"/);
  return async () => {
    if (isClean) assert.deepEqual(await ended, [0, null]);
    else child.kill('SIGKILL');
  };
}

for (const [name, open] of Object.entries({ 'grpc-js': grpcJs(), grpcio, grpcurl })) {
  await check(`a node on Deno survives ${COUNT} connections of ${name}`, () =>
    checkServer(() => ['task', 'serve'], open, COUNT).then(() => []),
  );
}
python.stop();
for (const name of ['createCaller', 'createInspector']) {
  await check(`${name} on Deno survives ${COUNT} connections`, () =>
    checkClient(name, COUNT).then(() => []),
  );
}
process.exit(exitCode());
