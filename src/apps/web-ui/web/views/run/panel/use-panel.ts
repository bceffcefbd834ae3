import type { RefObject } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { CAMERA_KEYS } from '../../../graph/camera.ts';
import { isHandledElsewhere, useKeyDown, useKeyHelp } from '../../../keys.ts';

/** The state of the side panel, and the ways to select a node. */
export interface PanelState {
  readonly isOpen: boolean;
  readonly setOpen: (isOpen: boolean) => void;
  /** Selects a node and opens the panel, or clears the selection. */
  readonly select: (node: number | null) => void;
  /** Selects a node, and moves the camera and the focus to it. */
  readonly find: (node: number) => void;
  /** The result of the latest search, as a new object each time. */
  readonly found: { readonly node: number } | null;
  /** The search field, which the key "/" focuses. */
  readonly field: RefObject<HTMLInputElement | null>;
}

const KEYS = {
  title: 'Graph',
  keys: [['/', 'find a node'], ['Esc', 'close the node panel'], ...CAMERA_KEYS],
} as const;

/** Keeps the state of the panel beside a stage, and handles its keys. */
export function usePanel(
  hasSelection: boolean,
  onSelect: (node: number | null) => void,
): PanelState {
  const [isOpen, setOpen] = useState(
    () => hasSelection || matchMedia('(min-width: 64rem)').matches,
  );
  const [found, setFound] = useState<PanelState['found']>(null);
  const field = useRef<HTMLInputElement>(null);
  const [searches, setSearches] = useState(0);
  function select(node: number | null): void {
    onSelect(node);
    if (node !== null) setOpen(true);
  }
  function find(node: number): void {
    select(node);
    setFound({ node });
  }
  // Focus the search field synchronously, in a layout effect, because the user's next keystroke may arrive before the
  // next frame.
  useLayoutEffect(() => {
    if (searches > 0) field.current?.focus();
  }, [searches]);
  useKeyHelp(KEYS);
  useKeyDown((event) => {
    if (isHandledElsewhere(event) || !['/', 'Escape'].includes(event.key)) return;
    event.preventDefault();
    if (event.key === 'Escape') return select(null);
    setOpen(true);
    setSearches(searches + 1);
  });
  return { isOpen, setOpen, select, find, found, field };
}
