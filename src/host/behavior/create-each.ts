import type { Schedule } from '../draws/schedule.ts';
import type { Engine } from '../engine/engine.ts';
import { createEachAtOnce } from './at-once.ts';
import type { Behavior } from './behavior.ts';
import { createEachInTurn, type PlayEach } from './in-turn.ts';

/** Creates the player of rounds for a schedule, with everything that nodes can do. */
export function createEach(engine: Engine, behavior: Behavior, schedule: Schedule): PlayEach {
  return schedule === 'synchronous'
    ? createEachAtOnce(engine, behavior)
    : createEachInTurn(engine, behavior);
}
