/** The rows of `gossip run` for timed runs. */

import type { Interval } from '../../../base/statistics/index.ts';
import { OUTCOME } from '../../../simulator/record/outcomes.ts';
import type { Objection } from '../data/claim.ts';
import { distinguishRows } from '../data/distinguish/distinguish.ts';
import { isLive, withoutLate } from '../data/late-runs.ts';
import type { Sample } from '../data/samples.ts';
import { defaultStatistic } from '../data/statistic.ts';
import type { Levels } from '../data/variables.ts';
import { findObjection } from './findings/support.ts';
import { groupSamples, resolveBaseline } from './groups.ts';
import { withNames } from './names.ts';
import type { RunsSummary } from './summarize.ts';

/** The results of one timed execution on one graph. Plain JSON. */
export interface TimedRow
  extends Pick<RunsSummary, 'runs' | 'converged' | 'outcomes'>,
    Pick<Sample, 'folder' | 'algorithm' | 'parameterValues' | 'settings' | 'seed'> {
  /** The protocol, followed by what distinguishes this row from others under the same conditions: "gossipsub (d 8)". */
  readonly name: string;
  readonly protocol: string;
  readonly graph: string;
  readonly nodes: number | null;
  /** This row's value of each variable that differs between rows. */
  readonly levels: Levels;
  /** Set only for live runs: how many of `runs` were late. `outcomes` excludes late runs, unless all runs were late. */
  readonly lateRuns?: number;
  readonly isBaseline: boolean;
  /**
   * The baseline's time divided by this row's time, with its 95 % confidence interval. The time is the outcome that
   * `gossip compare` ranks by. Null if the baseline has no runs under the same conditions, or if the row or the
   * baseline has an objection.
   */
  readonly speedUp: { readonly ratio: number; readonly interval: Interval | null } | null;
  /** Why the runs do not support a comparison of times or bytes. Absent if they do. */
  readonly objection?: Objection;
  /** `sample` and `summary` are omitted from the JSON output. */
  readonly sample: Sample;
  readonly summary: RunsSummary;
}

function countRuns({ runs }: Sample): Pick<TimedRow, 'runs' | 'converged' | 'lateRuns'> {
  const count = (name: 'converged' | 'is_late') => runs.filter((run) => run[name]).length;
  return { runs: runs.length, converged: count('converged'), lateRuns: count('is_late') };
}

/**
 * Summarizes timed samples, in the order given.
 *
 * @param baseline the algorithm or protocol that the others are compared with (default: as in `resolveBaseline`)
 */
export function timedRows(given: readonly Sample[], baseline?: string): TimedRow[] {
  const samples = withNames(given.map((sample) => withoutLate(sample).at(0) ?? sample));
  const first = resolveBaseline(samples.map(({ algorithm: name }) => ({ algorithm: { name } })));
  const groups = groupSamples(samples, { baseline: baseline ?? first });
  const members = new Map(
    groups.flatMap((group) => group.members.map((member) => [member.sample, member])),
  );
  return distinguishRows(samples).placed.map(({ sample, levels }): TimedRow => {
    const { summary, contrast, baseline: control, objection: rankObjection } = members.get(sample)!;
    const objection =
      findObjection([sample], defaultStatistic(OUTCOME.bytes_per_item)) ?? rankObjection;
    const { folder, algorithm, parameterValues, settings, seed, conditions } = sample;
    return {
      name: sample.name!,
      protocol: sample.behavior.protocol,
      algorithm,
      folder,
      graph: sample.graph ?? conditions.graph,
      nodes: conditions.nodes,
      levels,
      settings,
      parameterValues,
      seed,
      runs: summary.runs,
      converged: summary.converged,
      outcomes: summary.outcomes,
      ...(isLive(sample) && countRuns(given.find(({ runs }) => runs.includes(sample.runs[0]))!)),
      isBaseline: control === sample,
      speedUp: contrast && { ratio: contrast.ratio, interval: contrast.interval },
      ...(objection && { objection }),
      sample,
      summary,
    };
  });
}
