import { useEffect } from 'preact/hooks';

/** Sets the window title while the calling component is mounted. */
export function useTitle(title: string): void {
  useEffect(() => showTitle(title), [title]);
}

/** Sets the window title to `title` followed by the product name. */
export function showTitle(title: string): void {
  document.title = title === '' ? 'Gossip' : `${title.slice(0, 200)} · Gossip`;
}
