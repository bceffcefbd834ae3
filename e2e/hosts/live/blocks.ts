// node e2e/hosts/live/blocks.ts [--repetitions N]: live gossipsub with items of 128 KiB, over the kernel's CUBIC on links that delay
// and lose real packets. Nothing is emulated. The mean time must be within 25 % of the prediction.
import { execFileSync } from 'node:child_process';
import { mean } from '../../../src/base/statistics/index.ts';
import { check, exitCode } from '../../../testing/report.ts';
import { onMachine } from '../../kubernetes/namespaces/machines.ts';
import { simulate } from '../../simulator/real-libraries/simulate.ts';
import { startDelayedHosts } from './delayed-hosts.ts';
import { measure, row, tellLateness } from './measure.ts';
import { compare } from './prediction.ts';

/** On shorter links, items overlap only at a rate of packets that two cores cannot carry on time. */
const DELAY_MS = 100;
const TOLERANCE = 0.25;
/** A node per host, so that each stream has a connection of its own. */
const COMMON = {
  protocol: 'gossipsub',
  nodes: 8,
  peers: 4,
  'item-size': '128KiB',
  'warm-up': '3s',
};
const APART = { items: 10, 'item-interval': '3s', duration: '35s' };
const OVERLAPPING = { items: 10, 'item-interval': '200ms', duration: '6s' };
/** Losses come last, since the kernel remembers them. */
const CASES = [
  { name: 'items 3 s apart', workload: APART, loss: 0 },
  { name: 'items that overlap', workload: OVERLAPPING, loss: 0 },
  { name: 'items 3 s apart, 1 % loss', workload: APART, loss: 0.01 },
];

const { machines, hosts, setLoss } = await startDelayedHosts(
  import.meta.filename,
  COMMON.nodes,
  DELAY_MS,
);

for (const { name, workload, loss } of CASES) {
  await check(name, async () => {
    setLoss(loss);
    const flags = { ...COMMON, ...workload };
    const words = Object.entries(flags).map(([flag, value]) => `--${flag} ${value}`);
    const measurement = await measure(
      `runner ${words.join(' ')} --live --format json --hosts ${hosts}`,
    );
    // Hosts measure latency but not loss, so only a lossless run can rely on the prediction that comes with it.
    const problems = loss === 0 ? compare(measurement, { mean_ms: TOLERANCE }) : [];
    if (loss > 0) tellLateness(measurement);
    const measured = mean(measurement.runs.map((run) => Number(run.mean_ms)));
    const runs = measurement.runs.length;
    // Hosts keep their connections between runs, and under loss old connections are slower.
    const history =
      loss === 0
        ? { repetitions: runs }
        : { repetitions: 100, items: runs * workload.items, duration: `${runs}min` };
    row('mean_ms', 'measured', 'simulated', 'difference, %');
    const [error] = ['tcp', 'retransmitted'].map((streams) => {
      const simulated = simulate({
        ...flags,
        streams,
        loss,
        latency: `${DELAY_MS}ms`,
        ...history,
      })('mean_ms');
      row(streams, measured, simulated, 100 * (measured / simulated - 1));
      return Math.abs(measured / simulated - 1);
    });
    return error <= TOLERANCE
      ? problems
      : [...problems, `the mean time is off by ${Math.round(100 * error)} %`];
  });
}
await check('the connections between hosts use CUBIC', async () => {
  const [program, ...args] = [
    ...onMachine(machines[0].name),
    'ss',
    '-tiH',
    'dst',
    machines[1].address,
  ];
  const sockets = String(execFileSync(program, args));
  return sockets.includes('cubic') && !sockets.includes('bbr') ? [] : [sockets];
});
// This process is process 1 of its namespaces, so all others stop with it.
process.exit(exitCode());
