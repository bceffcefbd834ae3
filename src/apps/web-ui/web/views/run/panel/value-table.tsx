import { useState } from 'preact/hooks';
import type { Affected } from '../../../../replay/affected.ts';
import type { HistoryPlace } from '../../../calls/history.ts';
import { useCall } from '../../../calls/use-request.ts';
import { stateOf, valueText } from '../../../graph/paint.ts';
import { Name } from '../../../name.tsx';
import { Heads, Scroll, VirtualRows } from '../../../table.tsx';
import { useSettled } from '../../../use-settled.ts';
import type { Position } from '../run-params.ts';
import { describeNodeStatus } from '../words.ts';

export interface ValueTableProps {
  readonly names: readonly string[];
  readonly values: Float64Array;
  /** The numeric value that marks a node as knowing the rumor, or null if the run does not spread a rumor. */
  readonly rumor: number | null;
  /** One flag per node. A nonzero flag means that the node holds the final value. */
  readonly held: Uint8Array;
  /** As in `Paint`. */
  readonly active?: number;
  readonly affected?: Affected;
  /**
   * If `values` is quantized to 256 levels, this identifies the run and the moment, so that the table can request the
   * exact values from the server. Absent if `values` is already exact.
   */
  readonly quantized?: { readonly place: HistoryPlace; readonly position: Position };
  /** The heading of the column that shows `held`. The default is "Final". */
  readonly heldName?: string;
  readonly isInitiallyOpen?: boolean;
  readonly onSelect?: (node: number) => void;
}

/** The values of all nodes as a table. */
export function ValueTable(props: ValueTableProps) {
  const [isOpen, setOpen] = useState(props.isInitiallyOpen ?? false);
  return (
    <details class="values" open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>Node values</summary>
      {isOpen &&
        (props.quantized ? <ExactRows {...props} {...props.quantized} /> : <Rows {...props} />)}
    </details>
  );
}

/** Shows the table with exact values, which it requests once the selected round has stopped changing. */
function ExactRows(props: ValueTableProps & { place: HistoryPlace; position: Position }) {
  const { folder, graph, execution, run } = props.place;
  const round = useSettled(props.position.round, 200);
  const { value } = useCall('getValues', { place: { folder, graph, execution, run }, round });
  const isExact =
    value !== undefined && round === props.position.round && props.position.exchange === null;
  return (
    <>
      {!isExact && <p class="quiet">Values are rounded to 256 steps.</p>}
      <Rows {...props} values={isExact ? Float64Array.from(value.values) : props.values} />
    </>
  );
}

function Rows({
  names,
  values,
  rumor,
  held,
  active,
  heldName = 'Final',
  affected,
  onSelect,
}: ValueTableProps) {
  return (
    <Scroll label="Node values" isTall>
      <table>
        <thead>
          <tr>
            <Heads names={['Node']} />
            <Heads names={[rumor === null ? 'Value' : 'Rumor']} isNumber />
            {rumor === null && <Heads names={[heldName]} />}
          </tr>
        </thead>
        <VirtualRows
          rows={names}
          columns={rumor === null ? 3 : 2}
          row={(name, node) => (
            <tr key={node}>
              <th scope="row">
                {onSelect === undefined ? (
                  <Name text={name} />
                ) : (
                  <button type="button" class="link" onClick={() => onSelect(node)}>
                    <Name text={name} />
                  </button>
                )}
                {affected && <span class="quiet"> {describeNodeStatus(affected, node)}</span>}
              </th>
              <td class="number">
                {stateOf({ held, active }, node) ?? valueText(values[node], rumor)}
              </td>
              {rumor === null && <td>{held[node] > 0 ? 'yes' : ''}</td>}
            </tr>
          )}
        />
      </table>
    </Scroll>
  );
}
