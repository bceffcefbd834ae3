import { useState } from 'preact/hooks';
import type { GetNodeResponse } from '../../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { formatNumber } from '../../../charts/axis.ts';
import { count } from '../../../format.ts';
import { Heads } from '../../../heads.tsx';
import { Name } from '../../../name.tsx';
import { Scroll } from '../../../scroll.tsx';
import { neighborRows, percent } from './neighbors.ts';

export interface NeighborsProps {
  readonly story: GetNodeResponse;
  readonly onSelect: (node: number) => void;
}

/** Number of neighbors shown at first. */
const FEW = 20;

/** A node's neighbors, with the weights of its next selection and the number of exchanges. */
export function Neighbors({ story, onSelect }: NeighborsProps) {
  const [all, setAll] = useState(false);
  const rows = neighborRows(story);
  const greatest = rows[0]?.chance ?? 1;
  return (
    <section aria-label="Neighbors">
      <h3>Neighbors</h3>
      <Scroll label="Table of neighbors">
        <table class="neighbors">
          <thead>
            <tr>
              <Heads names={['Neighbor', 'Next weight']} />
              <Heads names={['Initiated', 'Answered', 'Last round']} isNumber />
            </tr>
          </thead>
          <tbody>
            {rows.slice(0, all ? rows.length : FEW).map((row) => (
              <tr key={row.node}>
                <th scope="row">
                  <button type="button" class="link" onClick={() => onSelect(row.node)}>
                    <Name text={row.name} />
                  </button>
                </th>
                <td
                  class="weight"
                  title={`Probability of being selected next: ${percent(row.chance)}`}
                >
                  <span class="bar" style={{ width: `${(2 * row.chance) / greatest}rem` }} />
                  {formatNumber(row.weight)}
                </td>
                <td class="number">{row.asked}</td>
                <td class="number">{row.answered}</td>
                <td class="number">{row.lastRound === null ? '–' : row.lastRound}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </Scroll>
      {rows.length > FEW && !all && (
        <button type="button" onClick={() => setAll(true)}>
          Show all {count(rows.length)}
        </button>
      )}
    </section>
  );
}
