import { median } from '../../base/statistics/index.ts';
import { listText } from '../answer/format.ts';
import { measurementOf } from '../compare/late-runs.ts';
import type { LiveRun, LiveSample } from './predict.ts';

/** Returns the one-way latencies from each host to each, in milliseconds: the medians over runs with equally many hosts. */
export function latenciesOf(runs: readonly Pick<LiveRun, 'hosts'>[]): number[][] {
  const all = [...runs[0].hosts.keys()];
  return all.map((from) =>
    all.map((to) => median(runs.map(({ hosts }) => hosts[from].latencies[to])) / 1000),
  );
}

/**
 * Returns the latencies between the hosts of live runs as a table of regions for `--latency`. If the runs had different
 * hosts, it describes those of the latest measurement among those with the most. Late runs count only if there are no others.
 *
 * @param notice is told what the table leaves out or rests on
 */
export function latencyTable(
  samples: readonly LiveSample[],
  notice: (text: string) => void,
): string {
  const all = samples.flatMap((sample) => sample.runs.map((run) => ({ ...run, sample })));
  const groups = Map.groupBy(
    all,
    ({ sample, hosts }) => `${measurementOf(sample)} ${hosts.length}`,
  );
  const [most] = [...groups.values()].sort(
    ([a], [b]) =>
      b.hosts.length - a.hosts.length ||
      measurementOf(b.sample).localeCompare(measurementOf(a.sample)),
  );
  const onTime = most.filter((run) => !run.is_late);
  if (groups.size > 1) {
    const folders = listText([...new Set(most.map(({ sample }) => sample.folder))]);
    notice(
      `--save-latency: the runs may have had different hosts, so the table has only those of ${folders}; for others, use gossip compare FOLDER --save-latency FILE`,
    );
  }
  if (onTime.length === 0)
    notice('--save-latency: no run kept time, so the latencies may be too high');
  const lines = latenciesOf(onTime.length > 0 ? onTime : most).flatMap((row, from) =>
    row.map((ms, to) => `host-${from + 1},host-${to + 1},${ms.toFixed(3)}\n`),
  );
  return `from,to,ms\n${lines.join('')}`;
}
