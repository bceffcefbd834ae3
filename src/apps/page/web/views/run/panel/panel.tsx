import type { ComponentChildren } from 'preact';

export interface PanelProps {
  readonly isOpen: boolean;
  readonly onOpen: (isOpen: boolean) => void;
  readonly children: ComponentChildren;
}

/** The side panel of a run, which folds to leave the space to the graph. */
export function Panel({ isOpen, onOpen, children }: PanelProps) {
  return (
    <aside class={isOpen ? 'panel' : 'panel folded'} aria-label="Details">
      <button
        type="button"
        class="fold"
        aria-expanded={isOpen}
        title={isOpen ? 'Hide details' : 'Show details'}
        onClick={() => onOpen(!isOpen)}
      >
        {isOpen ? 'Hide' : 'Details'} <span aria-hidden="true">{isOpen ? '›' : '‹'}</span>
      </button>
      {isOpen && <div class="panel-content">{children}</div>}
    </aside>
  );
}
