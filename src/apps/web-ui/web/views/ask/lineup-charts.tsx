import { capitalized, EMPTY_CELL, formatValue } from '../../../../../analysis/answer/format.ts';
import { OUTCOME } from '../../../../../simulator/record/outcomes.ts';
import { DotChart } from '../../charts/dot-chart.tsx';
import type { Findings } from './findings.ts';
import type { Lineup } from './questions.ts';

/** The charts of a lineup. Until there are `cells`, they have only their names. */
export function LineupCharts({ lineup, cells }: { lineup: Lineup; cells?: Findings['cells'] }) {
  return lineup.charts.map(({ title, outcomes }) => {
    const rows = outcomes.flatMap(({ name, caption }) =>
      lineup.sides.map(({ label }, at) => {
        const { value, interval, lines } = cells?.[name][at] ?? EMPTY_CELL;
        return {
          label: capitalized(caption ?? label),
          value: typeof value === 'number' ? value : undefined,
          interval,
          color: `var(--series-${at + 1})`,
          text: lines[0],
          remark: lines.slice(1).join('\n'),
        };
      }),
    );
    const format = (value: number) => formatValue(value, OUTCOME[outcomes[0].name]);
    return <DotChart key={title} rows={rows} label={title} format={format} startsAtZero />;
  });
}
