import type { Compared } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { DotChart } from '../charts/dot-chart.tsx';
import { decimal } from '../format.ts';
import { toShownExecutions } from '../views/compare/executions.ts';
import { dotColor } from './dot-rows.ts';

const HEADS = { name: 'Strategy', axis: 'rounds', value: 'Mean', remark: 'Speed-up' };

/** Ranks strategies by their mean number of rounds, fastest first. Each name links to the strategy's first run. */
export function Ranking({
  executions,
  hasColors = false,
  label,
}: {
  executions: readonly Compared[];
  /** Whether the dots use the colors of the surrounding charts. Otherwise only the fastest strategies are colored. */
  hasColors?: boolean;
  label: string;
}) {
  const hasSpeedUps = executions.some(({ speedUp }) => speedUp !== undefined);
  const rows = toShownExecutions(executions, executions[0]?.runs[0] ?? 1)
    .toSorted((a, b) => a.compared.place - b.compared.place)
    .map(({ compared, ...shown }) => ({
      label: shown.label,
      link: shown.runLink(0),
      value: compared.summary?.mean,
      interval: compared.summary?.interval,
      color: hasColors ? shown.color : dotColor(compared.ranks?.first),
      text: decimal(compared.summary?.mean),
      remark: hasSpeedUps ? speedUpText(compared) : '',
    }));
  return <DotChart rows={rows} label={label} heads={HEADS} />;
}

function speedUpText({ speedUp, unpaired }: Compared): string {
  if (speedUp !== undefined) return `${decimal(speedUp.ratio)}×`;
  return unpaired === '' ? 'baseline' : '–';
}
