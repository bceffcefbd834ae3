import type { Behavior } from '../../../model/node/behavior.ts';
import type { Schedule } from '../../../model/schedule/schedule.ts';
import type { Engine } from '../engine.ts';
import { createEachAtOnce } from './at-once.ts';
import { createEachInTurn, type PlayEach } from './in-turn.ts';

/** Creates the player of rounds for a schedule, with everything that nodes can do. */
export function createEach(engine: Engine, behavior: Behavior, schedule: Schedule): PlayEach {
  return schedule === 'synchronous'
    ? createEachAtOnce(engine, behavior)
    : createEachInTurn(engine, behavior);
}
