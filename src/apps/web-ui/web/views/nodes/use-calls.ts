import { useEffect, useState } from 'preact/hooks';
import type { WatchedNodes } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { errorText } from '../../calls/use-request.ts';
import { useSlow } from '../../use-settled.ts';
import type { Trouble } from './problems.ts';

/** The visitor's calls that act on node services. `Trouble` is that of the latest call. */
export interface Calls extends Trouble {
  readonly isPending: boolean;
  readonly isSlow: boolean;
  /** Makes a call. Returns null if it fails. `problems` are the errors of single nodes. */
  send<Response extends { readonly $typeName: string; readonly problems?: string[] }>(
    call: () => Promise<Response>,
  ): Promise<Response | null>;
}

const NO_TROUBLE: Trouble = { problems: [], details: [] };

/**
 * Keeps the state of the calls. Their effects arrive with the next report.
 *
 * @param selected identifies the selected node
 */
export function useCalls({ isDown }: WatchedNodes, selected: string | null): Calls {
  const [trouble, setTrouble] = useState(NO_TROUBLE);
  const [pending, setPending] = useState(0);
  const isPending = pending > 0;
  const isSlow = useSlow(isPending);
  // A call that failed is out of date once the report says which nodes are down, or another node is selected.
  useEffect(() => setTrouble(NO_TROUBLE), [isDown.join(), selected]);

  return {
    ...trouble,
    isPending,
    isSlow,
    async send(call) {
      setPending((count) => count + 1);
      try {
        const response = await call();
        const { problems: details = [] } = response;
        setTrouble({
          problems: details.length > 0 ? ['Some calls of this step failed.'] : [],
          details,
        });
        return response;
      } catch (error) {
        setTrouble({ problems: [errorText(error)], details: [] });
        return null;
      } finally {
        setPending((count) => count - 1);
      }
    },
  };
}
