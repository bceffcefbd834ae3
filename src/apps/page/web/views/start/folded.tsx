import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';

/** A part of the form that is folded, with its settings in one line. */
export function Folded({
  title,
  says,
  isOpen,
  children,
}: {
  title: string;
  says: string;
  /** Whether it must be open, because it contains a problem. */
  isOpen: boolean;
  children: ComponentChildren;
}) {
  const [isWanted, setWanted] = useState(false);
  return (
    <details
      class="folded"
      open={isOpen || isWanted}
      onToggle={({ currentTarget }) => setWanted(currentTarget.open)}
    >
      <summary>
        <b>{title}</b> <span class="quiet">{says}</span>
      </summary>
      {children}
    </details>
  );
}
