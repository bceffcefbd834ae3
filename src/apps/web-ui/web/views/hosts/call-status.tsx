import { TokenInput } from '../../token-field.tsx';
import type { Calls } from './use-calls.ts';

/** Says that a call is taking long, and asks for the token. `purpose` is that of `TokenInput`. */
export function CallStatus({ calls, purpose }: { calls: Calls; purpose: string }) {
  return (
    <>
      <span class="quiet" role="status">
        {calls.isSlow && 'Waiting for the nodes…'}
      </span>
      {calls.asksForToken && (
        <form onSubmit={(event) => event.preventDefault()}>
          <TokenInput purpose={purpose} onChange={calls.onToken} />
        </form>
      )}
    </>
  );
}
