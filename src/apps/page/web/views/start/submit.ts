import { useState } from 'preact/hooks';
import { useClient } from '../../calls/client.ts';
import { startAndSee } from '../../calls/starting.ts';
import { type Asked, type Checked, refused, requestOf } from './check.ts';

/**
 * Starts simulations and navigates to them.
 *
 * @param token the token of the request; a refusal is discarded when the token changes
 */
export function useSubmit(token: string): {
  readonly isStarting: boolean;
  /** Returns why the server refused this request; null if it did not, or if another request was sent later. */
  readonly refusalOf: (asked: Asked) => Checked | null;
  readonly start: (asked: Asked) => Promise<void>;
} {
  const client = useClient();
  const [isStarting, setStarting] = useState(false);
  const [refusal, setRefusal] = useState<{ asked: Asked; token: string; checked: Checked } | null>(
    null,
  );
  async function start(asked: Asked) {
    setStarting(true);
    setRefusal(null);
    try {
      await startAndSee(client, requestOf(asked));
    } catch (error) {
      setRefusal({ asked, token, checked: refused(error) });
    }
    setStarting(false);
  }
  const refusalOf = (asked: Asked) =>
    refusal?.asked === asked && refusal.token === token ? refusal.checked : null;
  return { isStarting, refusalOf, start };
}
