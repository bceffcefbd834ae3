import { CAMERA_KEYS } from '../../../graph/camera.ts';
import { isHandledElsewhere, useKeyDown, useKeyHelp } from '../../../keys.ts';
import { START, stepRound } from './stepping.ts';
import type { Moments } from './use-moments.ts';

/** The actions of keyboard shortcuts in the run view. */
type KeyAction =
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
export function actionForKey({ key, shiftKey }: Pressed): KeyAction | null {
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
const RUN_KEYS = [
  ['Space', 'play or pause'],
  ['← →', 'previous or next round'],
  ['Shift ← →', 'previous or next exchange'],
  ['Home End', 'start or last round'],
  ['/', 'find a node'],
  ['Esc', 'close the node panel'],
] as const;

const HELP = { title: 'Run', keys: [...RUN_KEYS, ...CAMERA_KEYS] };

/** Handles the keyboard shortcuts of the run view, unless the focused element uses the key itself. */
export function useRunKeys(
  { position, last, go, goWithin, playback }: Moments,
  { search, leave }: { readonly search: () => void; readonly leave: () => void },
): void {
  useKeyHelp(HELP);
  const actions: Readonly<Record<KeyAction, () => void>> = {
    play: playback.toggle,
    'next-round': () => go(stepRound(position, 1, last)),
    'previous-round': () => go(stepRound(position, -1, last)),
    'next-exchange': () => goWithin(1),
    'previous-exchange': () => goWithin(-1),
    start: () => go(START),
    end: () => go({ round: last, exchange: null }),
    search,
    'leave-node': leave,
  };
  useKeyDown((event) => {
    const action = actionForKey(event);
    if (action === null || (isHandledElsewhere(event) && !isTimeline(event.target))) return;
    if (event.key === ' ' && isActivatedBySpace(event.target)) return;
    event.preventDefault();
    actions[action]();
  });
}

/**
 * Returns whether the target is the timeline slider. The run view's shortcuts stay active while the slider has focus,
 * so that the arrow keys step by whole rounds there too.
 */
function isTimeline(target: EventTarget | null): boolean {
  return target instanceof Element && target.matches('.timeline [type=range]');
}

/** Returns whether the space bar activates the focused element. */
function isActivatedBySpace(target: EventTarget | null): boolean {
  return target instanceof Element && target.closest('button, a, summary, [role=slider]') !== null;
}
