import type { Calls } from './use-calls.ts';

/** Says that a call is taking long. */
export function CallStatus({ calls }: { calls: Calls }) {
  return (
    <span class="quiet" role="status">
      {calls.isSlow && 'Waiting for the nodes…'}
    </span>
  );
}
