import { useEffect } from 'preact/hooks';

/** Sets the window title while a component is shown. */
export function useTitle(title: string): void {
  useEffect(() => showTitle(title), [title]);
}

/** Sets the window title: the text and the product's name. */
export function showTitle(title: string): void {
  document.title = title === '' ? 'Gossip' : `${title.slice(0, 200)} · Gossip`;
}
