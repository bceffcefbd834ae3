/** What `gossip run` shows of runs in time. */

import type { Interval } from '../../base/statistics/index.ts';
import { connectionSentences } from '../../simulation/plan/graphs/connection.ts';
import { baselineOf, groupSamples } from './groups.ts';
import { withoutLate } from './late-runs.ts';
import { mainOutcomes } from './main-outcomes.ts';
import type { Sample } from './samples.ts';
import type { RunsSummary } from './summarize.ts';
import { caveatSentences } from './support/caveats.ts';
import type { Objection } from './support/claim.ts';
import { findObjection } from './support/support.ts';
import { objectionSentences } from './support/texts.ts';
import { configSentences, membershipAnswer } from './texts/membership.ts';
import { withInterval } from './texts/numbers.ts';
import type { TextTable } from './texts/text-table.ts';
import { rankedText, timedCaption, timedColumns } from './texts/timed-columns.ts';
import { playedSentences } from './trend/setting-sentences.ts';
import { designOf, type Levels, levelCell } from './trend/variables.ts';
import { nameText, withNames } from './trend/words.ts';

/** The results of one execution in time on one graph. Plain JSON. */
interface TimedRow
  extends Pick<RunsSummary, 'runs' | 'converged' | 'outcomes'>,
    Pick<Sample, 'folder' | 'algorithm' | 'parameterValues' | 'settings' | 'seed'> {
  /** The protocol, and what tells the row from others under the same conditions: "gossipsub (d 8)". */
  readonly name: string;
  readonly protocol: string;
  readonly graph: string;
  readonly nodes: number | null;
  /** Its values of all that differs between the rows. */
  readonly levels: Levels;
  /** Only of live runs: how many of `runs` were late. `outcomes` leaves them out, unless all were. */
  readonly lateRuns?: number;
  readonly isBaseline: boolean;
  /** Time of the baseline / time of this, in the outcome that `compare` ranks by, with its 95 % interval; null without a baseline under the same conditions, or if either has an objection. */
  readonly speedUp: { readonly ratio: number; readonly interval: Interval | null } | null;
  /** Why its runs do not support a comparison of its time or its bytes; absent: they do. */
  readonly objection?: Objection;
}

function countsOf({ runs }: Sample): Pick<TimedRow, 'runs' | 'converged' | 'lateRuns'> {
  const count = (name: 'converged' | 'is_late') => runs.filter((run) => run[name]).length;
  return { runs: runs.length, converged: count('converged'), lateRuns: count('is_late') };
}

/**
 * Summarizes samples in time, in the order given.
 *
 * @param baseline the algorithm or protocol that the others are compared with; with it, tables have speed-ups
 */
export function timedSummary(given: readonly Sample[], baseline?: string) {
  const samples = withNames(given.map((sample) => withoutLate(sample).at(0) ?? sample));
  const isNetwork = samples.every(({ conditions }) => conditions.isNetwork);
  const design = designOf(samples, isNetwork ? 'family' : 'graph');
  const usual = baselineOf(samples.map(({ algorithm: name }) => ({ algorithm: { name } })));
  const groups = groupSamples(samples, { baseline: baseline ?? usual });
  const members = new Map(groups.flatMap((group) => group.members.map((one) => [one.sample, one])));
  const rows = design.placed.map(({ sample, levels }): TimedRow => {
    const { summary, contrast, baseline: control, objection: ofRank } = members.get(sample)!;
    const objection =
      findObjection([sample], { outcome: 'bytes_per_item', unit: 'bytes' }) ?? ofRank;
    const { folder, algorithm, parameterValues, settings, seed, conditions } = sample;
    return {
      ...{ name: sample.name!, protocol: sample.behavior.protocol, algorithm, folder },
      ...{ graph: sample.graph ?? conditions.graph, nodes: conditions.nodes },
      ...{ levels, settings, parameterValues, seed },
      ...{ runs: summary.runs, converged: summary.converged, outcomes: summary.outcomes },
      ...(sample.timedKind?.isLive &&
        countsOf(given.find(({ runs }) => runs.includes(sample.runs[0]))!)),
      isBaseline: control === sample,
      speedUp: contrast && { ratio: contrast.ratio, interval: contrast.interval },
      ...(objection && { objection }),
    };
  });
  const played = rows.map((row, at) => ({ ...row, timedKind: design.placed[at].sample.timedKind }));
  const hasViews = samples.some(({ timedKind }) => timedKind?.views);
  const shown = hasViews ? mainOutcomes(samples).shown : [];
  /** What the only row shows, if it is of a membership protocol. */
  const answer = hasViews && rows.length === 1 ? membershipAnswer(played[0], rows[0].nodes!) : [];
  const { variables } = design;
  // Nodes agree on a mean at one moment.
  const isMean = samples.every(({ timedKind }) => timedKind?.isMean);
  const times = isMean ? (['max_ms'] as const) : (['p50_ms', 'p99_ms', 'max_ms'] as const);
  const names =
    variables.length > 0
      ? variables.map((one) => ({
          head: one.label,
          isNumber: one.isNumeric,
          cell: ({ levels }: TimedRow) => levelCell(levels[one.name], one),
        }))
      : [{ head: 'protocol', isNumber: false, cell: ({ protocol }: TimedRow) => protocol }];
  const baselines = new Set(rows.flatMap(({ isBaseline, name }) => (isBaseline ? name : [])));
  const hasSpeedUps =
    baseline !== undefined &&
    baselines.size > 0 &&
    (!hasViews || rows.some(({ speedUp }) => speedUp));
  const timedBy = rankedText(
    groups.flatMap(({ main, outcome }) => (outcome.unit === 'ms' ? main?.ranked : [])),
  );
  const speedUpText = ({ isBaseline, speedUp }: TimedRow) =>
    isBaseline ? '1' : speedUp ? withInterval(speedUp.ratio, speedUp.interval) : '-';

  /** Returns the table without the columns of these outcomes, and its caption. A brief one has fewer intervals. */
  function tableWithout(
    leftOut: readonly string[],
    isBrief: boolean,
    explains = true,
  ): Omit<TextTable, 'title'> & { caption: string[] } {
    const outcomes = timedColumns(played, times, isBrief, shown).filter(
      ({ name }) => !leftOut.includes(name),
    );
    const columns = [
      ...names,
      ...outcomes,
      ...(hasSpeedUps ? [{ head: 'speed-up', cell: speedUpText }] : []),
    ];
    return {
      head: columns.map(({ head }) => head),
      isNumber: columns.map((_, at) => names[at]?.isNumber ?? true),
      rows: played.map((row) => columns.map(({ cell }) => cell(row))),
      caption: [
        ...connectionSentences(groups.map(({ conditions }) => conditions)),
        ...playedSentences(design, explains),
        ...configSentences(played, explains),
        ...timedCaption(played, outcomes, answer.length > 0, explains),
        ...(hasSpeedUps
          ? [
              `speed-up: ${timedBy} of ${[...baselines].join(' or ')} / ${hasViews ? 'that' : timedBy} of the row${explains ? ', under the same conditions. Its 95 % interval is adjusted for the number of such rows' : ''}.`,
            ]
          : []),
      ],
    };
  }
  // Without speed-ups, the table compares nothing, and shows what each row delivered.
  const disputed = rows
    .filter(({ objection }) => baseline !== undefined || objection?.reason !== 'incomplete')
    .map(({ levels, objection }) => ({ name: nameText(levels, variables), objection }));
  const headline = [
    ...objectionSentences('Warning', disputed),
    ...answer,
    ...caveatSentences(played),
  ];
  return { rows, answer: headline, tableWithout };
}
