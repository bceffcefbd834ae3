import { type Message, msg, setting } from '../../base/errors/index.ts';
import { median } from '../../base/statistics/index.ts';
import { listText } from '../answer/format.ts';
import { measurementOf } from '../compare/data/late-runs.ts';
import type { LiveRun, LiveSample } from './predict.ts';

/**
 * Returns the matrix of one-way latencies between hosts, in milliseconds, as medians over the runs. All runs must have
 * the same number of hosts.
 */
export function medianLatencies(runs: readonly Pick<LiveRun, 'hosts'>[]): number[][] {
  const all = [...runs[0].hosts.keys()];
  return all.map((from) =>
    all.map((to) => median(runs.map(({ hosts }) => hosts[from].latencies[to])) / 1000),
  );
}

/**
 * Returns the latencies between the hosts of live runs as a region table for the setting `latency`. If the runs come from several
 * measurements, uses the measurement with the most hosts. In a tie, uses the most recent measurement. Late runs are
 * used only if all runs of the selected measurement were late.
 *
 * @param notice receives a message if the table omits runs or is based on late runs
 */
export function latencyTable(
  samples: readonly LiveSample[],
  notice: (text: Message) => void,
): string {
  const all = samples.flatMap((sample) => sample.runs.map((run) => ({ ...run, sample })));
  const groups = Map.groupBy(
    all,
    ({ sample, hosts }) => `${measurementOf(sample)} ${hosts.length}`,
  );
  const [selected] = [...groups.values()].sort(
    ([a], [b]) =>
      b.hosts.length - a.hosts.length ||
      measurementOf(b.sample).localeCompare(measurementOf(a.sample)),
  );
  const onTime = selected.filter((run) => !run.is_late);
  if (groups.size > 1) {
    const folders = listText([...new Set(selected.map(({ sample }) => sample.folder))]);
    notice(
      msg`${setting('saveLatency')}: the runs may have had different hosts, so the table has only the latencies from ${folders}; for other folders, run gossip compare FOLDER --save-latency FILE`,
    );
  }
  if (onTime.length === 0)
    notice(
      msg`${setting('saveLatency')}: all runs were late because their hosts were too busy, so the latencies may be too high`,
    );
  const lines = medianLatencies(onTime.length > 0 ? onTime : selected).flatMap((row, from) =>
    row.map((ms, to) => `host-${from + 1},host-${to + 1},${ms.toFixed(3)}\n`),
  );
  return `from,to,ms\n${lines.join('')}`;
}
