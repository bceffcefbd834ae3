import { simulate } from '../../../src/apps/library/index.ts';
import { mean, meanInterval, rateInterval } from '../../../src/base/statistics/index.ts';
import { type Section, shown, table } from './simulate.ts';

const NODES = 32;
const SLOW = 3;
/** In seconds. */
const DELAYS = [0.5, 2, 4, 8, 16, 32, 64];
const DURATION = 240;
const RUNS = { slow: 10, crash: 100 };
/** At these delays, Lifeguard must make false deaths this many times rarer, from one end of an interval to the other. */
const CLAIM = { delays: [8, 16], times: 3 };

/** Returns the runs without Lifeguard, and those with it. */
async function execute(faults: object, duration: number, repetitions: number) {
  const options = { protocol: 'swim', nodes: NODES, latency: '1ms', seed: 1 };
  const { rows } = await simulate({
    ...options,
    faults,
    duration: `${duration}s`,
    repetitions,
    parameters: { lifeguard: [false, true] },
  });
  return [rows.slice(0, repetitions), rows.slice(repetitions)];
}

const slow = (delay: number) => ({ nodes: [...Array(SLOW).keys()], delay: `${delay}s` });
const digits = (value: number) => value.toLocaleString('en-US', { maximumSignificantDigits: 2 });

/** Runs swim with slow nodes, with and without Lifeguard, and compares. */
export async function compareLifeguard(): Promise<Section> {
  const misses: string[] = [];
  const deaths: string[][] = [];
  for (const delay of DELAYS) {
    const [off, on] = (await execute({ slow: slow(delay) }, DURATION, RUNS.slow)).map((runs) =>
      rateInterval(
        runs.map(({ healthy_deaths, node_hours }) => ({
          events: Math.round(healthy_deaths * node_hours),
          exposure: node_hours,
        })),
      ),
    );
    const least = off.low / on.high;
    if (CLAIM.delays.includes(delay) && least < CLAIM.times)
      misses.push(`at a delay of ${delay} s, Lifeguard may gain only ${digits(least)} times`);
    const rates = [off, on].map(({ events, rate, low, high }) =>
      events === 0
        ? `none (under ${digits(high)})`
        : `${digits(rate)} (${digits(low)} to ${digits(high)})`,
    );
    const gain = on.events === 0 ? `over ${digits(least)}` : digits(off.rate / on.rate);
    deaths.push([`${delay} s`, ...rates, least > 1 ? gain : 'no clear difference']);
  }

  const times: string[][] = [];
  for (const delay of [0, CLAIM.delays[0]]) {
    const crash = { nodes: [NODES - 1], at: '20s' };
    const both = await execute({ crash, ...(delay > 0 && { slow: slow(delay) }) }, 100, RUNS.crash);
    if (both.flat().some(({ detected }) => detected !== 1)) misses.push('a crash was not detected');
    for (const name of ['first_dead_ms', 'all_dead_ms']) {
      const cells = both.map((runs) => {
        const seconds = runs.map((run) => run[name] / 1000);
        const { low, high } = meanInterval(seconds)!;
        return `${shown(mean(seconds), 2)} ±${shown((high - low) / 2, 2)} s`;
      });
      times.push([delay === 0 ? 'none' : `${SLOW}, by ${delay} s`, `\`${name}\``, ...cells]);
    }
  }

  const text = `## Lifeguard

A node that handles its messages late misses acks, suspects healthy members, and then misses their refutations. Lifeguard makes such
a node wait longer. No library was measured for this. Lifeguard's authors report that it makes false positives more than 50 times rarer in
their controlled tests (Dadgar, Phillips and Currey, "Lifeguard: Local Health Awareness for More Accurate Failure Detection", 2018).
Their experiments differ from this one, so only the direction and the order of magnitude can be compared.

Here, ${SLOW} of ${NODES} nodes are [slow](../../../../docs/concepts/faults.md#faults-in-time) all the time, with the preset \`lan\`, a latency of 1 ms and no loss. The table
has \`healthy_deaths\` for each node and hour, from ${RUNS.slow} runs of ${DURATION} s, with 95 % confidence intervals:

${table(['delay', 'without Lifeguard', 'with Lifeguard', 'times rarer'], deaths)}

At 0.5 s, no healthy node dies with or without it. Lifeguard prevents the most deaths where the delay exceeds the shortest
suspicion, here 6 s, but not the longest, 36 s. Beyond that, refutations come too late with it as well. The check asks for a gain of
at least ${CLAIM.times} times at ${CLAIM.delays.join(' and ')} s, between the nearest ends of the intervals.

Lifeguard hardly delays the detection of a real crash, since other nodes confirm that suspicion. These are means of ${RUNS.crash} runs, with 95 %
confidence intervals:

${table(['slow nodes', 'outcome', 'without Lifeguard', 'with Lifeguard'], times)}

With slow nodes and without Lifeguard, \`first_dead_ms\` can be shorter than the shortest suspicion: a slow node had accused the victim
before it crashed.
`;
  return { text, misses };
}
