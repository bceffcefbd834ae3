import { type CallOptions, Code, ConnectError } from '@connectrpc/connect';
import { useEffect, useState } from 'preact/hooks';
import type { WatchedNodes } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { storedToken, tokenHeaders } from '../../calls/token.ts';
import { errorText } from '../../calls/use-request.ts';
import { useSettled } from '../../use-settled.ts';
import type { Trouble } from './problems.ts';

/** The visitor's calls that act on node services, and the token for them. `Trouble` is that of the latest call. */
export interface Calls extends Trouble {
  /** Whether the server needs a token, and the visitor has entered none. */
  readonly lacksToken: boolean;
  /** Whether to ask the visitor for the server's token. */
  readonly asksForToken: boolean;
  readonly onToken: (token: string) => void;
  readonly isPending: boolean;
  /** Whether a call is taking long. */
  readonly isSlow: boolean;
  /** Makes a call with the token. Returns null if it fails. `problems` are the errors of single nodes. */
  send<Response extends { readonly $typeName: string; readonly problems?: string[] }>(
    call: (options: CallOptions) => Promise<Response>,
  ): Promise<Response | null>;
}

/** A call that takes longer than this many milliseconds is announced. */
const SLOW_MS = 1000;
const NO_TROUBLE: Trouble = { problems: [], details: [] };

/** Keeps the state of the calls. Their effects arrive with the next report. */
export function useCalls({ needsToken, isDown }: WatchedNodes): Calls {
  const [token, setToken] = useState(storedToken);
  const [isTokenMissing, setTokenMissing] = useState(token === '');
  const [trouble, setTrouble] = useState(NO_TROUBLE);
  const [pending, setPending] = useState(0);
  const isPending = pending > 0;
  const isSlow = useSettled(isPending, SLOW_MS) && isPending;
  // A call that failed is out of date once the report says which nodes are down.
  useEffect(() => setTrouble(NO_TROUBLE), [isDown.join()]);
  useEffect(() => {
    // A link can bring the token while the view is open.
    const read = (): void => {
      if (storedToken() === token) return;
      setToken(storedToken());
      setTokenMissing(false);
      setTrouble(NO_TROUBLE);
    };
    addEventListener('hashchange', read);
    return () => removeEventListener('hashchange', read);
  }, [token]);

  return {
    ...trouble,
    lacksToken: needsToken && token === '',
    asksForToken: needsToken && isTokenMissing,
    onToken: setToken,
    isPending,
    isSlow,
    async send(call) {
      setPending((count) => count + 1);
      try {
        const response = await call({ headers: tokenHeaders() });
        const { problems: details = [] } = response;
        setTrouble({
          problems: details.length > 0 ? ['Some calls of this step failed.'] : [],
          details,
        });
        setTokenMissing(false);
        return response;
      } catch (error) {
        const isRejected = ConnectError.from(error).code === Code.Unauthenticated;
        const problem = isRejected ? 'the server has another token' : errorText(error);
        setTrouble({ problems: [problem], details: [] });
        if (isRejected) setTokenMissing(true);
        return null;
      } finally {
        setPending((count) => count - 1);
      }
    },
  };
}
