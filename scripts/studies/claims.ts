import { createTable } from '../../src/analysis/answer/answer.ts';
import { formatValue, PLAIN, textCell } from '../../src/analysis/answer/format.ts';
import { markdownTable } from '../../src/analysis/answer/markdown.ts';
import type { Comparison } from '../../src/analysis/compare/index.ts';
import { createNames } from '../../src/analysis/compare/questions/names.ts';
import type { Interval } from '../../src/base/statistics/index.ts';

/** How many times as fast as `default` an algorithm was in published runs. */
export interface Claim {
  readonly algorithm: string;
  /** Those of its parameters that the published runs name. */
  readonly parameters: Readonly<Record<string, number>>;
  /** The geometric mean over graphs. */
  readonly ratio: number;
  /** 95 %, for all claims of a study together. */
  readonly interval: Interval;
}

/** Compares published speed-ups with those of a study. Returns blocks of Markdown, or none if nothing was published about it. */
export function testClaims(claims: readonly Claim[], comparison: Comparison): string[] {
  const { rowName } = createNames(comparison);
  const tested = claims.flatMap(({ algorithm, parameters, ratio, interval }) => {
    const wanted = Object.entries(parameters).map((part) => part.join('='));
    const found = speedUpsOf(comparison).find(
      ({ row }) =>
        row.algorithm === algorithm &&
        wanted.every((part) => row.parameters.split(' ').includes(part)),
    );
    if (found === undefined) return [];
    const verdict = verdictOf(interval, found.interval);
    const cells = [
      formatValue(ratio, PLAIN, interval),
      formatValue(found.ratio, PLAIN, found.interval),
    ];
    return [{ verdict, cells: [rowName(found.row), ...cells, verdict] }];
  });
  if (tested.length === 0) return [];
  const clear = tested.filter(({ verdict }) => verdict !== UNCLEAR);
  const confirmed = clear.filter(({ verdict }) => verdict === 'yes');
  const summary = `This study confirms ${confirmed.length} of ${clear.length} clear published ${clear.length === 1 ? 'difference' : 'differences'}.`;
  const table = createTable(
    'Speed-ups over default',
    ['algorithm', 'published (95 % CI)', 'this study (95 % CI)', 'confirmed'].map(
      (label, index) => ({
        id: label,
        label,
        type: index === 1 || index === 2 ? 'number' : 'text',
        priority: 1,
        cell: ({ cells }: (typeof tested)[number]) => textCell(cells[index]),
      }),
    ),
    tested,
  );
  return [`<details><summary>${summary}</summary>`, markdownTable(table), '</details>'];
}

/** Speed-ups over all graphs, or on the only one. */
function speedUpsOf({ series, graphs }: Comparison) {
  if (series.length > 0) {
    return series[0].rows.map((row) => ({ row, ratio: row.ratio, interval: row.interval }));
  }
  return graphs[0].rows.flatMap((row) =>
    row.contrast === null
      ? []
      : [{ row, ratio: row.contrast.ratio, interval: row.contrast.interval }],
  );
}

const UNCLEAR = '-';

/** Whether a published difference, whose interval excludes 1, has the same direction here. */
function verdictOf(published: Interval, here: Interval | null): string {
  const [claimed, found] = [published, here].map(directionOf);
  if (claimed === 0) return UNCLEAR;
  if (found === 0) return 'no';
  return found === claimed ? 'yes' : 'no: reversed';
}

/** 1: surely faster; -1: surely slower; 0: neither. */
function directionOf(interval: Interval | null): number {
  if (interval === null) return 0;
  return interval.low > 1 ? 1 : interval.high < 1 ? -1 : 0;
}
