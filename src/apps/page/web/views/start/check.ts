import { Code, ConnectError } from '@connectrpc/connect';
import { useEffect, useState } from 'preact/hooks';
import type { StartSimulationsResponse } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { useClient } from '../../calls/client.ts';
import { useConnection } from '../../calls/connection.ts';
import { retrying } from '../../calls/retrying.ts';
import { startAndSee } from '../../calls/starting.ts';
import { tokenHeaders } from '../../calls/token.ts';
import { problemsOf, type ServerProblem } from './problems.ts';

/** A file to upload with a request. */
export interface AskedFile {
  readonly name: string;
  readonly content: Uint8Array<ArrayBuffer>;
  /** The options for parsing the file, by field name, as the user typed them. */
  readonly reading?: Record<string, string>;
}

/** A request to start simulations. */
export interface Asked {
  readonly files: readonly AskedFile[];
  readonly examples: readonly string[];
  readonly graphs: readonly { readonly folder: string; readonly graph: string }[];
}

/** The result of a dry run, in which the server validates a request without starting anything. */
export interface Checked {
  readonly isChecking: boolean;
  /** The simulations that would start; absent if the request has problems. */
  readonly answer?: StartSimulationsResponse;
  readonly problems: readonly ServerProblem[];
  /** Whether the request lacks a valid token. */
  readonly needsToken: boolean;
}

/** The debounce delay in milliseconds, so that a request is not sent on every keystroke. */
const PAUSE = 400;
const NOT_CHECKED: Checked = { isChecking: false, problems: [], needsToken: false };

/**
 * Asks the server to validate a request whenever the identity of `asked` changes. Pass null if there is nothing to
 * validate yet.
 */
export function useCheck(asked: Asked | null, token: string): Checked {
  const client = useClient();
  const { version } = useConnection();
  const [checked, setChecked] = useState(NOT_CHECKED);
  useEffect(() => {
    if (asked === null) {
      setChecked(NOT_CHECKED);
      return;
    }
    setChecked((before) => ({ ...before, isChecking: true }));
    const ending = new AbortController();
    const { signal } = ending;
    const check = () => {
      const request = { ...requestOf(asked), onlyCheck: true };
      retrying(() => client.startSimulations(request, { signal, headers: tokenHeaders() }), {
        signal,
      }).then(
        (answer) => setChecked({ ...NOT_CHECKED, answer }),
        (error) => {
          if (!signal.aborted) setChecked(refused(error));
        },
      );
    };
    const timer = setTimeout(check, PAUSE);
    return () => {
      clearTimeout(timer);
      ending.abort();
    };
  }, [client, asked, version, token]);
  return checked;
}

/** Converts an error from `StartSimulations` to a check result. */
function refused(error: unknown): Checked {
  const needsToken = error instanceof ConnectError && error.code === Code.Unauthenticated;
  return { ...NOT_CHECKED, problems: needsToken ? [] : problemsOf(error), needsToken };
}

/** Builds the request message for `StartSimulations`. */
function requestOf({ files, examples, graphs }: Asked) {
  return { files: [...files], examples: [...examples], graphs: [...graphs] };
}

/**
 * Returns a function that starts simulations and navigates to them, along with its state.
 *
 * @param token the access token; a stored rejection is discarded when the token changes
 */
export function useSubmit(token: string): {
  readonly isStarting: boolean;
  /** Returns why the server rejected this request, or null if it was not rejected or a later request has been sent. */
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
