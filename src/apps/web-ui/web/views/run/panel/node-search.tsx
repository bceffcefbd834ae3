import type { RefObject } from 'preact';
import { useId, useMemo, useState } from 'preact/hooks';
import { findNodes } from './nodes.ts';

export interface NodeSearchProps {
  /** The name of each node. */
  readonly names: readonly string[];
  readonly onFind: (node: number) => void;
  /** A reference to the input, so that a shortcut can focus it. */
  readonly field?: RefObject<HTMLInputElement | null>;
}

/** Maximum number of suggestions. */
const MAX_SUGGESTIONS = 12;

/** A search field for nodes. */
export function NodeSearch({ names, onFind, field }: NodeSearchProps) {
  const [typed, setTyped] = useState('');
  const [missed, setMissed] = useState(false);
  const list = useId();
  const found = useMemo(() => findNodes(names, typed, MAX_SUGGESTIONS), [names, typed]);
  const find = (text: string) => {
    const [node] = findNodes(names, text, 1);
    setMissed(node === undefined && text.trim() !== '');
    if (node !== undefined) onFind(node);
  };
  return (
    <form
      class="node-search"
      onSubmit={(event) => {
        event.preventDefault();
        // Read the text directly from the input element, because the component's state can lag behind by one keystroke.
        find(event.currentTarget.querySelector('input')!.value);
      }}
    >
      <label>
        Find node{' '}
        <input
          type="search"
          ref={field}
          list={list}
          size={10}
          maxLength={200}
          value={typed}
          onInput={(event) => {
            const text = event.currentTarget.value;
            setTyped(text);
            setMissed(false);
            // Search immediately if the user picked a suggestion rather than typing.
            const { inputType } = event as InputEvent;
            if (inputType === undefined || inputType === 'insertReplacementText') find(text);
          }}
        />
      </label>
      <datalist id={list}>
        {found.map((node) => (
          <option key={node} value={names[node]} />
        ))}
      </datalist>
      <span role="status" class="quiet">
        {missed ? 'No node has this name.' : ''}
      </span>
    </form>
  );
}
