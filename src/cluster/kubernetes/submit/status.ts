import type { ErrorCode } from '../../../base/errors/index.ts';
import type { SimulationStatus } from '../operator/index.ts';

/** Final states. */
const ENDS = ['Complete', 'Failed', 'Refused'];
/** Reasons that are not reported, since the states before and after already tell the same. */
const UNREMARKABLE = ['NextGraph'];
/** Number of reports until all hosts are ready. */
const STEPS = 4;

/** The result of a Simulation: its problem, or null if it is complete. */
export interface End {
  readonly problem: { readonly code: ErrorCode; readonly message: string } | null;
}

/** Returns the result of a Simulation, or null if it is not finished. */
export function endOf(status: SimulationStatus): End | null {
  const { state = '' } = status;
  if (!ENDS.includes(state)) return null;
  if (state === 'Complete') return { problem: null };
  const refused = state === 'Refused';
  const { reason, message } = conditionOf(status, refused ? 'Accepted' : 'Failed');
  return {
    problem: {
      code: refused || reason === 'InvalidInput' ? 'input' : 'failed',
      message: `${refused ? 'it is refused' : 'it failed'}: ${message || 'its status has no details'}`,
    },
  };
}

/**
 * Returns the lines to print after a change of status. Does not report the result and finished runs.
 *
 * @param pods the name of the pods: hosts or workers
 */
export function describeChange(
  before: SimulationStatus,
  now: SimulationStatus,
  pods: string,
): string[] {
  const { state = '' } = now;
  if (state === '' || ENDS.includes(state)) return [];
  const lines: string[] = [];
  const { reason, message } = conditionOf(now, 'Running');
  const known = conditionOf(before, 'Running');
  const changed =
    state !== before.state ||
    reason !== known.reason ||
    (state === 'Queued' && message !== known.message);
  // Prints "hosts are ready" before the line about running.
  const ready = readyOf(before, now, pods);
  if (state === 'Running') lines.push(...ready);
  if (changed && !UNREMARKABLE.includes(reason)) lines.push(sentence(now, message));
  if (state === 'Starting') lines.push(...ready);
  return lines;
}

/** Returns the number of finished runs on all graphs. */
export function runsDone({ runs, state }: SimulationStatus, total: number): number {
  return state === 'Complete' ? total : Math.min(total, runs?.done ?? 0);
}

function sentence({ state, graphs }: SimulationStatus, message: string): string {
  const words = message || state || '';
  if (graphs === undefined || graphs.total < 2 || (state !== 'Running' && state !== 'Starting'))
    return words;
  return `graph ${Math.min(graphs.done + 1, graphs.total)} of ${graphs.total}: ${words}`;
}

/** Returns a line if another quarter of the hosts is ready. */
function readyOf(before: SimulationStatus, now: SimulationStatus, pods: string): string[] {
  if (now.hosts === undefined) return [];
  const { ready, total } = now.hosts;
  const same = before.state === 'Starting' && before.graphs?.done === now.graphs?.done;
  const last = same ? (before.hosts?.ready ?? 0) : 0;
  const step = (count: number) => Math.floor((STEPS * count) / Math.max(1, total));
  if (before.state === 'Running' || step(ready) <= step(last)) return [];
  return [`${ready} of ${total} ${pods} are ready`];
}

function conditionOf({ conditions = [] }: SimulationStatus, type: string) {
  return conditions.find((one) => one.type === type) ?? { reason: '', message: '' };
}
