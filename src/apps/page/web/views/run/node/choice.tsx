import type { GetNodeResponse } from '../../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { formatNumber } from '../../../charts/axis.ts';
import { counted } from '../../../format.ts';
import { Name } from '../../../name.tsx';
import { describeLoss } from '../words.ts';
import { neighborRows, percent } from './neighbors.ts';

export interface ChoiceProps {
  readonly story: GetNodeResponse;
  readonly onSelect: (node: number) => void;
}

/** Explains how a node selected its last partner. */
export function Choice({ story, onSelect }: ChoiceProps) {
  const { choice } = story;
  const exchange = choice?.exchange;
  if (choice === undefined || exchange === undefined) {
    return <p class="quiet">This node has not selected a partner yet.</p>;
  }
  const rows = neighborRows({ neighbors: choice.neighbors, meetings: [] });
  const partner = rows.find(({ node }) => node === exchange.other)!;
  const [before, after] = [exchange.valueBefore, exchange.valueAfter].map(formatNumber);
  return (
    <section aria-label="Last selected partner">
      <h3>Last selected partner</h3>
      <p>
        In round {exchange.round}, exchange {exchange.turn + 1}, this node asked{' '}
        <button type="button" class="link" onClick={() => onSelect(exchange.other)}>
          <Name text={exchange.otherName} />
        </button>
        {describeLoss(exchange.fate)}. Its own value{' '}
        {before === after ? `stayed ${after}` : `went from ${before} to ${after}`}.
      </p>
      {choice.draws.length === 0 ? (
        <p>It asks every neighbor in each turn, so it drew no partner.</p>
      ) : (
        <>
          <p>
            It drew from {counted(rows.length, 'neighbor')} by their weights. This one had the
            weight {formatNumber(partner.weight)}, a chance of <b>{percent(partner.chance)}</b> in
            one draw.
          </p>
          <details>
            <summary>The draw in numbers</summary>
            <p>
              Weights by place, from 0:{' '}
              {choice.neighbors.map(({ weight }) => formatNumber(weight)).join(', ')}
            </p>
            <p class="derivation">{choice.derivation}</p>
          </details>
        </>
      )}
    </section>
  );
}
