/**
 * Measures how many messages a second one host process sustains in a live run, beside two bare programs. Fails if that
 * is less than half of what the plain one sustains. `node bench/hosts/live.ts --probe RATE [PROGRAM…]` runs only one rate.
 */
import { execFileSync } from 'node:child_process';
import { cpus } from 'node:os';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { GossipError } from '../../src/base/errors/index.ts';
import { MAX_LATENESS } from '../../src/simulator/engine/events/measurements.ts';
import { MAX_FACTS } from '../../src/simulator/engine/live/trace.ts';
import { row } from '../simulator/events.ts';
import { probeHost } from './live/host.ts';
import { BYTES, DURATION, NODES, type Probe, WAIT, WARM_UP } from './live/load.ts';

const SECONDS = DURATION / 1000;
const MIN_RATE = 10_000;
/** The search ends when the rates that did and did not hold differ by less than this factor. */
const PRECISION = 1.07;
/** One stall of the machine can spoil a probe. */
const TRIES = 2;
const MIN_RATIO = 0.5;

const BARE = fileURLToPath(new URL('live/bare.ts', import.meta.url));
const bare = (writes: string) => async (rate: number) =>
  JSON.parse(`${execFileSync(process.execPath, [BARE, writes, String(rate)])}`) as Probe;
/** With the highest rate of the search. Each message of a host is a fact of its trace. */
const PROGRAMS = {
  host: { run: probeHost, mostRate: MAX_FACTS / SECONDS },
  plain: { run: bare('plain'), mostRate: MAX_FACTS / SECONDS },
  joined: { run: bare('joined'), mostRate: 20e6 },
};
type Program = keyof typeof PROGRAMS;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { probe: { type: 'string' } },
});
const names = Object.keys(PROGRAMS) as Program[];
const isProbe = values.probe !== undefined;
const isKnown = (name: string) => isProbe && Object.hasOwn(PROGRAMS, name);
if ((isProbe && !(Number(values.probe) > 0)) || !positionals.every(isKnown)) {
  console.error(
    `usage: node bench/hosts/live.ts [--probe MESSAGES_A_SECOND [${names.join('|')}]…]`,
  );
  process.exit(2);
}

console.log(`${cpus()[0].model}, ${cpus().length} cores, Node ${process.versions.node}
One process has ${NODES} nodes. Each sets a timer every ${WAIT} ms, and then sends some messages of ${BYTES} B. The process sends them
to itself over TCP, so it writes and reads each. A rate holds if 99 % of the timers are under ${MAX_LATENESS.p99} ms late and 99 % of the
messages arrive, for ${SECONDS} s after a warm-up of ${WARM_UP / 1000} s, in a new process. µs: processor time for each message, with that of the timers.
host:   a custom protocol in a live run; messages are objects, and each is recorded and judged by the runner
plain:  node:net alone, with a write for each frame; frames have a length and two numbers, and are only counted
joined: the same, with one write for all frames of a turn of the event loop
`);
row('program', 'asked/s', 'received/s', 'p99 late, ms', 'µs', 'µs of runner', 'holds');
if (isProbe) {
  for (const name of positionals.length > 0 ? positionals : names) {
    await probe(name as Program, Number(values.probe));
  }
} else {
  const host = await search('host');
  const plain = await search('plain');
  const joined = await search('joined');
  console.log();
  row('program', 'sustained/s', 'host / program');
  for (const [name, rate] of Object.entries({ host, plain, joined })) {
    row(name, rate || 'none', rate > 0 && host > 0 ? (host / rate).toFixed(2) : '');
  }
  if (!(plain > 0 && host >= MIN_RATIO * plain)) {
    console.error(`The host must sustain ${MIN_RATIO} of the plain program, on a quiet machine.`);
    process.exitCode = 1;
  }
}

/** Returns the most messages a second that were received at a rate that held; 0 if none did. */
async function search(name: Program): Promise<number> {
  let low = MIN_RATE;
  let high = PROGRAMS[name].mostRate;
  let most = 0;
  while (high / low > PRECISION) {
    const rate = Math.round(Math.sqrt(low * high));
    let received = 0;
    for (let tries = 0; tries < TRIES && received === 0; tries++)
      received = await probe(name, rate);
    if (received > 0) low = rate;
    else high = rate;
    most = Math.max(most, received);
  }
  if (high === PROGRAMS[name].mostRate) console.log(`${name} may sustain more than was tried.`);
  return most;
}

/** Runs and prints one rate. Returns the messages a second that were received; 0 if the rate does not hold. */
async function probe(name: Program, rate: number): Promise<number> {
  try {
    const { sent, received, p99, load, runnerLoad } = await PROGRAMS[name].run(rate);
    const perSecond = Math.round(received / SECONDS);
    const holds = p99 < MAX_LATENESS.p99 && received >= 0.99 * sent;
    const costs = [load, runnerLoad].map((share) =>
      share === undefined ? '' : ((1e6 * share) / perSecond).toFixed(2),
    );
    row(name, rate, perSecond, p99.toFixed(1), ...costs, holds ? 'yes' : 'no');
    return holds ? perSecond : 0;
  } catch (error) {
    if (!(error instanceof GossipError && error.code === 'failed')) throw error;
    row(name, rate, `  ${error.message}`);
    return 0;
  }
}
