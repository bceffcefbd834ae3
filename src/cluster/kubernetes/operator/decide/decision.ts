import { isDeepStrictEqual } from 'node:util';
import type { Decision, Observation, Question } from '../observation.ts';
import type { SimulationStatus } from '../status.ts';
import { needsAttention } from './conditions.ts';
import { whyOf } from './status-in.ts';

/** States whose Events are warnings. */
const WARNINGS = ['Refused', 'Failed'];
/** Reasons without an Event, because they occur for every graph; and reasons whose Event is not a warning. */
const UNREMARKABLE = ['NextGraph'];
const NO_WARNING = ['FoundBeforeInstallation'];

/** Returns a decision that writes the status if it has changed, and an Event if the state or its reason has changed. */
export function decided(
  { simulation }: Observation,
  status: SimulationStatus,
  rest: Partial<Decision> = {},
): Decision {
  const before = simulation.status;
  const changed = !isDeepStrictEqual(status, before);
  const why = whyOf(status);
  const { reason, message } = why;
  const { state = '' } = status;
  const told =
    (before.state !== state || whyOf(before).reason !== reason) && !UNREMARKABLE.includes(reason);
  const isWarning =
    needsAttention(why) || (WARNINGS.includes(state) && !NO_WARNING.includes(reason));
  return {
    removals: [],
    ...rest,
    status: changed ? status : null,
    ...(told && {
      happening: { type: isWarning ? 'Warning' : 'Normal', reason, message: message || state },
    }),
  };
}

/** Returns a decision that changes nothing. `again` is the number of milliseconds until the next look. */
export function waiting(again?: number): Decision {
  return { status: null, removals: [], ...(again !== undefined && { again }) };
}

/** Returns a decision that needs an answer first. */
export function asking(question: Question): Decision {
  return { status: null, removals: [], question };
}

/** Returns the milliseconds since a time (ISO 8601); 0 if the time is invalid or in the future. */
export function since(time: string | undefined, now: Date): number {
  const begin = Date.parse(time ?? '');
  return Number.isNaN(begin) ? 0 : Math.max(0, now.getTime() - begin);
}
