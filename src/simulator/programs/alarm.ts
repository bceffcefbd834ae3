import type { Node } from './route.ts';

/**
 * Wakes a node at its program's deadline. Timers cannot be canceled, and most steps change the deadline, so a new timer
 * is set only if the deadline moves before the pending timer.
 */
export function createAlarm(): {
  arm(node: Node, deadline: number): void;
  isDue(node: Node, timer: number): boolean;
} {
  let wanted = Infinity;
  let pending = Infinity;

  function arm(node: Node, deadline: number): void {
    wanted = deadline;
    if (deadline >= pending) return;
    pending = deadline;
    node.setTimer(Math.max(0, deadline / 1000 - node.now), deadline);
  }

  return {
    arm,
    isDue(node, timer) {
      if (timer !== pending) return false;
      pending = Infinity;
      if (wanted <= Math.round(node.now * 1000)) return true;
      arm(node, wanted);
      return false;
    },
  };
}
