// node e2e/hosts/live/clock.ts [--repetitions N]: a host whose clock is 5 s ahead must give the same times as one whose clock
// is right. Two hosts have one node each, so each delivery is one hop from one clock to the other: an error of the
// offset lengthens the hops in one direction and shortens those in the other. Needs faketime.
import { mean, median } from '../../../src/base/statistics/index.ts';
import { check, exitCode } from '../../../testing/report.ts';
import {
  type Measurement,
  measure,
  row,
  type StoredTrace,
  startHost,
  tellLateness,
} from './measure.ts';

/** In milliseconds, as all times here. */
const AHEAD = 5000;
/** A process reads the time of day once, at its start. If it is interrupted then, its clock is that much off. */
const AHEAD_WITHIN = 10;
const FLAGS =
  '--nodes 2 --protocol flood --latency 20ms --warm-up 500ms --items 60 --item-interval 33ms --duration 2200ms --live';
/** Setting the time of a machine does not move its monotonic clock. */
const FAKETIME = ['faketime', '-m', '--exclude-monotonic', '-f', `+${AHEAD / 1000}s`];

/** For each run, the times that must not change. */
const TIMES: Record<string, (measurement: Measurement) => number[]> = {
  'hop to the host': ({ traces }) => traces.map((trace) => median(hopsTo('1', trace))),
  'hop from the host': ({ traces }) => traces.map((trace) => median(hopsTo('0', trace))),
  mean_ms: ({ runs }) => runs.map((run) => Number(run.mean_ms)),
};

await check(`a clock that is ${AHEAD / 1000} s ahead changes no time`, async () => {
  const both = [await simulate([]), await simulate(FAKETIME)];
  const offsets = both.map(({ traces }) => traces.map(({ hosts }) => hosts[1].offset / 1000));
  const uncertainties = both.map(({ runs }) =>
    mean(runs.map((run) => Number(run.clock_uncertainty_ms))),
  );
  const wrong = offsets.flatMap((all, at) =>
    all
      .filter((offset) => Math.abs(offset - at * AHEAD) > AHEAD_WITHIN)
      .map((offset) => `a trace has the offset ${offset} ms, not ${at * AHEAD}`),
  );
  console.log();
  row('ms', 'right clock', 'clock ahead', 'difference', 'allowed');
  row('offset', ...offsets.map((all) => mean(all)));
  row('uncertainty', ...uncertainties);
  for (const [name, timesOf] of Object.entries(TIMES)) {
    const [right, ahead] = both.map(timesOf);
    // Only the runs with the right clock give the spread, or else a wrong correction could widen its own bound.
    const allowed = uncertainties[0] + uncertainties[1] + Math.max(...right) - Math.min(...right);
    const difference = mean(ahead) - mean(right);
    row(name, mean(right), mean(ahead), difference, allowed);
    if (!(Math.abs(difference) <= allowed)) wrong.push(`${name} differs by more than is allowed`);
  }
  console.log(
    '  Means over runs; a hop is the median of a run. Allowed: both uncertainties, and the range of the runs with the right clock.',
  );
  return wrong;
});
process.exit(exitCode());

/** Runs on two new hosts, of which the second is started through this wrapper. */
async function simulate(wrapper: readonly string[]): Promise<Measurement> {
  const hosts = await Promise.all([startHost('127.0.0.1'), startHost('127.0.0.1', wrapper)]);
  const measurement = await measure(`runner --hosts ${hosts} ${FLAGS}`);
  tellLateness(measurement);
  return measurement;
}

/** Returns the times from publishing to delivery of the items that a node has got. */
function hopsTo(receiver: string, { facts }: StoredTrace): number[] {
  const published: Record<string, number> = {};
  const hops: number[] = [];
  for (const { time_us, fact, node, detail: item } of facts()) {
    const time = Number(time_us) / 1000;
    if (fact === 'publish') published[item] = time;
    if (fact === 'deliver' && node === receiver) hops.push(time - published[item]);
  }
  return hops;
}
