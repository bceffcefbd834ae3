import type { ComponentChildren } from 'preact';
import { Name } from '../../name.tsx';

interface NodeRowProps {
  readonly name: string;
  readonly node: number;
  readonly selected: number | null;
  readonly onSelect: (node: number | null) => void;
  /** The cells after the name. */
  readonly children: ComponentChildren;
}

/** A node's row in a table. Its name is a button that selects the node or clears the selection. */
export function NodeRow({ name, node, selected, onSelect, children }: NodeRowProps) {
  return (
    <tr class={node === selected ? 'selected' : undefined} aria-rowindex={node + 2}>
      <th scope="row">
        <button
          type="button"
          aria-pressed={node === selected}
          onClick={() => onSelect(node === selected ? null : node)}
        >
          <Name text={name} />
        </button>
      </th>
      {children}
    </tr>
  );
}
