// node e2e/apps/cli/random-signals.ts [COUNT]: sends one signal at a random moment of each of COUNT commands (default: 60).
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import pLimit from 'p-limit';
import { commandLine, gossip, KARATE } from '../../../src/apps/cli/command.fixture.ts';

const count = Number(process.argv[2] ?? 60);
/** The moments cover each command's start, its measures and weights, and its first runs or calls. In milliseconds. */
const LATEST_MS = 2500;
/** Far beyond the deadline of a graceful shutdown, in milliseconds. */
const PATIENCE_MS = 20_000;
const AT_ONCE = 2;

const folder = mkdtempSync(join(tmpdir(), 'gossip-signals-'));
const graph = join(folder, 'graph.edgelist');
const generate = 'generate barabasi-albert --node-count 30000 --new-edges 3 --seed 1 --output';
await gossip(...generate.split(' '), graph);

const custom = ['--strategies', join(dirname(KARATE), 'strategies'), '--algorithm', 'low_degree'];
const endless = ['--seed', '1', '--repetitions', '100000', '--history', 'none'];
const COMMANDS = [
  ['run', graph, '--algorithm', 'weighted_factor', ...endless],
  ['run', KARATE, ...custom, ...endless],
  ['serve', '--port', '0'],
  ['cluster', KARATE, '--nodes-per-host', '34', ...custom],
];

/** Returns a problem, or null if the signal has ended the command. */
async function interrupt(trial: number): Promise<string | null> {
  const args = COMMANDS[trial % COMMANDS.length];
  const name = Math.floor(trial / COMMANDS.length) % 2 ? 'SIGINT' : 'SIGTERM';
  const cwd = mkdtempSync(join(folder, 'trial-'));
  const child = spawn(...commandLine(...args), { cwd, stdio: 'ignore' });
  const ended = once(child, 'exit');
  // The scheduler adds the chance. Multiples of the golden ratio spread any number of moments evenly.
  const delay = Math.round((((trial * (Math.sqrt(5) - 1)) / 2) % 1) * LATEST_MS);
  await sleep(delay);
  process.kill(child.pid!, name);
  const [code, signal] = await Promise.race([ended, sleep(PATIENCE_MS, [], { ref: false })]);
  if (code === undefined) process.kill(child.pid!, 'SIGKILL');
  if (signal === name || code === (name === 'SIGINT' ? 130 : 143)) return null;
  const outcome = code === undefined ? 'was lost' : `ended it with ${code ?? signal}`;
  return `${name} after ${delay} ms of gossip ${args.join(' ')} ${outcome}`;
}

const trials = Array.from({ length: count }, (_, trial) => trial);
const problems = (await pLimit(AT_ONCE).map(trials, interrupt)).filter((found) => found !== null);
rmSync(folder, { recursive: true, force: true });
for (const problem of problems) console.error(problem);
console.log(`${count - problems.length} of ${count} signals ended their command`);
process.exitCode = problems.length === 0 ? 0 : 1;
