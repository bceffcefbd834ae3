import type { Compared } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { DotChart } from '../charts/dot-chart.tsx';
import { decimal } from '../format.ts';
import { toShownExecutions } from '../views/compare/executions.ts';

const HEADS = { name: 'Strategy', axis: 'rounds', value: 'Mean', remark: 'Speed-up' };

/**
 * Ranks strategies by their mean number of rounds, fastest first, in the colors of the surrounding charts. Each name
 * links to the strategy's first run.
 */
export function Ranking({ executions }: { executions: readonly Compared[] }) {
  const hasSpeedUps = executions.some(({ speedUp }) => speedUp !== undefined);
  const rows = toShownExecutions(executions, executions[0]?.runs[0] ?? 1)
    .toSorted((a, b) => a.compared.place - b.compared.place)
    .map(({ compared, ...shown }) => ({
      label: shown.label,
      link: shown.runLink(0),
      value: compared.summary?.mean,
      interval: compared.summary?.interval,
      color: shown.color,
      text: decimal(compared.summary?.mean),
      remark: hasSpeedUps ? speedUpText(compared) : '',
    }));
  return <DotChart rows={rows} label="Ranking" heads={HEADS} />;
}

function speedUpText({ speedUp, unpaired }: Compared): string {
  if (speedUp !== undefined) return `${decimal(speedUp.ratio)}×`;
  return unpaired === '' ? 'baseline' : '–';
}
