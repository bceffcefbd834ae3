import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { GossipError } from '../../base/errors/errors.ts';
import { needs } from '../../base/needs.fixture.ts';
import { hostConformance } from '../../simulator/engine/host.conformance.ts';
import { childrenOf, gone, portsOf, stillListening } from './processes.fixture.ts';
import { type StartedProcesses, startProcesses } from './processes.ts';
import { openHostOn } from './remote-host.fixture.ts';

const withShell = needs(test, 'sh', 'sleep');
const shell = (script: string) => () => ['sh', '-c', script];

withShell('a failed start explains the cause and leaves no process', async () => {
  const before = childrenOf(process.pid);
  const cases: [string, () => string[], RegExp][] = [
    ['no such program', () => ['/no/such/program'], /^a host process did not start: .*ENOENT/],
    [
      'it fails',
      shell('echo "a reason" >&2; exit 3'),
      /^a host process exited with code 3: a reason$/,
    ],
    ['it is killed', shell('kill -9 $$'), /^a host process was killed by SIGKILL$/],
    [
      'its memory is short',
      shell(
        'echo "FATAL ERROR: JavaScript heap out of memory\\n 1: 0x93 [node]" >&2; kill -ABRT $$',
      ),
      /^a host process was killed by SIGABRT: out of memory: raise the limit [^\n]*$/,
    ],
    [
      'its threads are short',
      shell('kill -ABRT $$'),
      /^a host process was killed by SIGABRT: the process may have reached the thread limit .* limit: raise the limit/,
    ],
    [
      'it prints something else',
      shell('echo hello; exec sleep 60'),
      /^a host process printed "hello" instead of its ports$/,
    ],
    ['it is silent', shell('exec sleep 60'), /^a host process did not start within 500 ms$/],
  ];
  const fine = shell(`echo '{ "port": 1 }'; exec sleep 600`);
  for (const [name, command, said] of cases) {
    // The first process is fine, and must not outlive the others.
    const commandOf = (index: number) => (index === 0 ? fine() : command());
    const startDeadline = name === 'it is silent' ? 500 : undefined;
    const error = await startProcesses(2, { commandOf, startDeadline }).catch((e) => e);
    assert.instance(error, GossipError, name);
    assert.is(error.code, 'failed', name);
    assert.match(error.message, said, name);
    assert.equal(childrenOf(process.pid), before, name);
  }
});

test('the message of a process that ends has no piece of a log entry or a character', async () => {
  const entry = (length: number) => `${JSON.stringify({ message: 'x'.repeat(length) })}\n`;
  const write = (text: string) => `process.stderr.write(${text});`;
  const scripts = {
    'many entries': write(`${JSON.stringify(entry(100))}.repeat(300) + 'café'`),
    'a long entry': write(`${JSON.stringify(entry(12_000))} + 'café'`),
    'a character in two writes': `${write('Uint8Array.of(99, 97, 102, 0xc3)')}
      setTimeout(() => { ${write('Uint8Array.of(0xa9)')} }, 100);`,
  };
  for (const [name, script] of Object.entries(scripts)) {
    const evaluate = 'Deno' in globalThis ? 'eval' : '--eval';
    const commandOf = () => [process.execPath, evaluate, `${script} process.exitCode = 3;`, '--'];
    const error = await startProcesses(1, { commandOf }).catch((e) => e);
    assert.is(error.message, 'a host process exited with code 3: café', name);
  }
});

withShell('detects a process that hangs during its start long before the deadline', async () => {
  const before = childrenOf(process.pid);
  const error = await startProcesses(1, { commandOf: shell('kill -STOP $$') }).catch((e) => e);
  assert.match(error.message, /^a host process hung during startup: /);
  assert.equal(childrenOf(process.pid), before);
});

withShell('a start without free file descriptors says so and leaves no process', async () => {
  const runtime = 'Deno' in globalThis ? ['eval'] : ['--input-type=module', '--eval'];
  const program = `
    import { childrenOf } from ${JSON.stringify(import.meta.resolve('./processes.fixture.ts'))};
    import { startProcesses } from ${JSON.stringify(import.meta.resolve('./processes.ts'))};
    const host = 'echo "{}"; exec sleep 60';
    const commandOf = () => ['sh', '-c', host];
    const error = await startProcesses(40, { commandOf }).catch((e) => e);
    console.log(error.message + ' ' + childrenOf(process.pid).length);`;
  const limited = 'ulimit -n 60; exec "$0" "$@"';
  const args = ['-c', limited, process.execPath, ...runtime, program];
  const { stdout, stderr } = await promisify(execFile)('sh', args);
  assert.match(
    stdout,
    /^a host process did not start: too many open files: .*\(ulimit -n\).* 0\n$/,
  );
  assert.is(stderr, '');
});

test('aborting a start ends it immediately', async () => {
  const before = childrenOf(process.pid);
  const abort = new AbortController();
  const started = startProcesses(20, { signal: abort.signal }).catch((error) => error);
  const begun = childrenOf(process.pid).filter((pid) => !before.includes(pid));
  assert.ok(begun.length > 0 && begun.length < 20, String(begun.length));
  abort.abort('not wanted');
  assert.is(await started, 'not wanted');
  assert.equal(childrenOf(process.pid), before);
  assert.is(
    await startProcesses(2, { signal: abort.signal }).catch((error) => error),
    'not wanted',
  );
  assert.equal(childrenOf(process.pid), before);
});

withShell('starts each process with its own command', async () => {
  const seen: number[] = [];
  const { remotes, kill } = await startProcesses(2, {
    commandOf(index) {
      seen.push(index);
      return ['sh', '-c', `echo '{ "port": 1, "peerAddress": "${index}" }'; exec sleep 60`];
    },
  });
  assert.equal(seen, [0, 1]);
  assert.equal(
    remotes.map(({ peerAddress }) => peerAddress),
    ['0', '1'],
  );
  await kill();
});

/** Hosts take time to start, so the following checks share these. */
let working: Promise<StartedProcesses> | null = null;
const started = () => {
  working ??= startProcesses(2);
  return working;
};

hostConformance('local processes', async () => {
  const { remotes } = await started();
  return openHostOn({ remotes, pids: [], kill: async () => {} }, 7);
});

needs(test, 'Linux')('killing processes closes their ports', async () => {
  const { remotes, pids, kill } = await started();
  assert.ok(remotes.every(({ fate }) => fate!() === null));
  const ports = pids.map(portsOf);
  assert.ok(ports.every((of) => of.length === 2));
  await Promise.all([kill(), kill()]);
  await gone(pids);
  assert.equal(stillListening(ports.flat()), []);
  assert.ok(remotes.every(({ fate }) => fate!() === 'was killed by SIGKILL'));
});

test.after(async () => (await working)?.kill());

test.run();
