import { Name } from '../../name.tsx';

interface NodeHeaderProps {
  readonly name: string;
  readonly node: number;
  readonly selected: number | null;
  readonly onSelect: (node: number | null) => void;
}

/** The header cell of a node's row, with a button that selects the node or clears the selection. */
export function NodeHeader({ name, node, selected, onSelect }: NodeHeaderProps) {
  return (
    <th scope="row">
      <button
        type="button"
        aria-pressed={node === selected}
        onClick={() => onSelect(node === selected ? null : node)}
      >
        <Name text={name} />
      </button>
    </th>
  );
}
