/** The parts of the panel of a selected node, which replays and real nodes share. */
import type { ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { formatCount } from '../../../../../../base/text/index.ts';
import { formatNumber } from '../../../charts/axis.ts';
import { count } from '../../../format.ts';
import { Name } from '../../../name.tsx';
import { Heads, Scroll } from '../../../table.tsx';
import { percent, weightText } from './nodes.ts';
import type { PanelState } from './use-panel.ts';

interface NodeSectionProps extends Pick<PanelState, 'found'> {
  readonly name: string;
  readonly onClose: () => void;
  /** Further buttons beside the heading. */
  readonly actions?: ComponentChildren;
  readonly children: ComponentChildren;
}

/** The frame around the details of a node. It takes the focus after each search. */
export function NodeSection({ name, found, onClose, actions, children }: NodeSectionProps) {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    if (found === null) return;
    heading.current?.focus({ preventScroll: true });
    // Unlike the focus, this also scrolls to the heading's margin, which has the node's buttons.
    heading.current?.scrollIntoView({ block: 'nearest' });
  }, [found]);
  return (
    <section class="node-panel" aria-labelledby="node-name">
      <div class="row">
        <h2 id="node-name" ref={heading} tabIndex={-1} class="grow">
          Node <Name text={name} />
        </h2>
        {actions}
        <button type="button" onClick={onClose}>
          Close
        </button>
      </div>
      {children}
    </section>
  );
}

/** Says how likely the partner was that a node has drawn. `chance` is from 0 to 1. */
export function Draw(props: { neighbors: number; weight: number; chance: number }) {
  return (
    <p>
      This node drew from {formatCount(props.neighbors, 'neighbor')} at random, in proportion to
      their weights. The selected neighbor had weight {formatNumber(props.weight)}, a chance of{' '}
      <b>{percent(props.chance)}</b> in one draw.
    </p>
  );
}

/** Lists the weights that the neighbors had when a node picked one. */
export function TurnWeights({ rows }: { rows: readonly { name: string; weight: number }[] }) {
  return (
    <details>
      <summary>The weights in that turn</summary>
      <p class="derivation">{rows.map((row) => `${row.name}: ${weightText(row)}`).join(', ')}</p>
    </details>
  );
}

/** A row of the table of neighbors. */
interface Neighbor {
  /** Its index; -1 if it is not in the graph. */
  readonly node: number;
  readonly name: string;
  /** The probability that the node selects it next, from 0 to 1. */
  readonly chance: number;
  /** Whether the node would call it now. Present only if the node picks the highest weights, so that `chance` does not apply. */
  readonly isNext?: boolean;
  /** A remark after its name, such as "down". */
  readonly note?: string;
}

interface NeighborsProps<Row> {
  /** The most likely neighbor first. */
  readonly rows: readonly Row[];
  /** The heading and the cells of each column after the names. The first also has the bars. */
  readonly columns: Readonly<Record<string, (row: Row) => string | number>>;
  /** What the bars show. */
  readonly chanceName?: string;
  readonly onSelect: (node: number) => void;
}

/** The number of neighbors that are shown initially. */
const INITIAL_ROWS = 20;

/**
 * A table of a node's neighbors, with a bar for the probability that it selects each of them next. If it picks the
 * highest weights, those are marked instead.
 */
export function Neighbors<Row extends Neighbor>({
  rows,
  columns,
  chanceName = 'Probability of being selected next',
  onSelect,
}: NeighborsProps<Row>) {
  const [all, setAll] = useState(false);
  const greatest = rows[0]?.chance || 1;
  const picksHighest = rows[0]?.isNext !== undefined;
  const [[barName, barTextOf], ...others] = Object.entries(columns);
  return (
    <section aria-label="Neighbors">
      <h3>Neighbors</h3>
      {picksHighest && (
        <p class="quiet">
          This node picks by the highest weight, without a draw. “Next” marks whom it would call if
          its turn came now. A call that it receives before then can change that.
        </p>
      )}
      <Scroll label="Table of neighbors">
        <table class="neighbors">
          <thead>
            <tr>
              <Heads names={['Neighbor', barName]} />
              <Heads names={others.map(([name]) => name)} isNumber />
            </tr>
          </thead>
          <tbody>
            {rows.slice(0, all ? rows.length : INITIAL_ROWS).map((row) => (
              <tr key={`${row.node} ${row.name}`}>
                <th scope="row">
                  {row.node === -1 ? (
                    <Name text={row.name} />
                  ) : (
                    <button type="button" class="link" onClick={() => onSelect(row.node)}>
                      <Name text={row.name} />
                    </button>
                  )}
                  {row.note && <span class="quiet"> {row.note}</span>}
                </th>
                {picksHighest ? (
                  <td class="weight">
                    {barTextOf(row)} {row.isNext && <b>next</b>}
                  </td>
                ) : (
                  <td class="weight" title={`${chanceName}: ${percent(row.chance)}`}>
                    <span class="bar" style={{ width: `${(2 * row.chance) / greatest}rem` }} />
                    {barTextOf(row)}
                  </td>
                )}
                {others.map(([name, cellOf]) => (
                  <td class="number" key={name}>
                    {cellOf(row)}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </Scroll>
      {rows.length > INITIAL_ROWS && !all && (
        <button type="button" onClick={() => setAll(true)}>
          Show all {count(rows.length)}
        </button>
      )}
    </section>
  );
}
