/** The actions of keyboard shortcuts in the run view. */
export type Action =
  | 'play'
  | 'next-round'
  | 'previous-round'
  | 'next-exchange'
  | 'previous-exchange'
  | 'start'
  | 'end'
  | 'search'
  | 'leave-node';

interface Pressed {
  readonly key: string;
  readonly shiftKey: boolean;
}

/** Returns the action of a key, or null. */
export function actionOf({ key, shiftKey }: Pressed): Action | null {
  switch (key) {
    case ' ':
      return shiftKey ? null : 'play';
    case 'ArrowRight':
      return shiftKey ? 'next-exchange' : 'next-round';
    case 'ArrowLeft':
      return shiftKey ? 'previous-exchange' : 'previous-round';
    case 'Home':
      return 'start';
    case 'End':
      return 'end';
    case '/':
      return 'search';
    case 'Escape':
      return 'leave-node';
    default:
      return null;
  }
}

/** The shortcuts, for the help dialog. */
export const RUN_KEYS = [
  ['Space', 'play or pause'],
  ['← →', 'previous or next round'],
  ['Shift ← →', 'previous or next exchange'],
  ['Home End', 'start or last round'],
  ['/', 'find a node'],
  ['Esc', 'close the node panel'],
] as const;
