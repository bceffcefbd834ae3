import { Code, ConnectError } from '@connectrpc/connect';
import { useEffect, useState } from 'preact/hooks';
import type { StartSimulationsResponse } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { useClient } from '../../calls/client.ts';
import { useConnection } from '../../calls/connection.ts';
import { retrying } from '../../calls/retrying.ts';
import { startAndNavigate } from '../../calls/starting.ts';
import { tokenHeaders } from '../../calls/token.ts';
import { extractServerProblems, type ServerProblem } from './problems.ts';

/** A file to upload with a request. */
export interface RequestFile {
  readonly name: string;
  readonly content: Uint8Array<ArrayBuffer>;
  /** The options for parsing the file, by field name, as the user typed them. */
  readonly reading?: Record<string, string>;
}

/** A request to start simulations. */
export interface StartRequest {
  readonly files: readonly RequestFile[];
  readonly examples: readonly string[];
  readonly graphs: readonly { readonly folder: string; readonly graph: string }[];
}

/** The result of a dry run, in which the server validates a request without starting anything. */
export interface CheckResult {
  readonly isChecking: boolean;
  /** The simulations that would start; absent if the request has problems. */
  readonly answer?: StartSimulationsResponse;
  readonly problems: readonly ServerProblem[];
  /** Whether the request lacks a valid token. */
  readonly needsToken: boolean;
}

/** The debounce delay in milliseconds, so that a request is not sent on every keystroke. */
const DEBOUNCE_MS = 400;
const NOT_CHECKED: CheckResult = { isChecking: false, problems: [], needsToken: false };

/**
 * Asks the server to validate a request, and asks again whenever `startRequest` is a different object. Pass null if
 * there is nothing to validate yet.
 */
export function useCheck(startRequest: StartRequest | null, token: string): CheckResult {
  const client = useClient();
  const { version } = useConnection();
  const [checked, setChecked] = useState(NOT_CHECKED);
  useEffect(() => {
    if (startRequest === null) {
      setChecked(NOT_CHECKED);
      return;
    }
    setChecked((before) => ({ ...before, isChecking: true }));
    const controller = new AbortController();
    const { signal } = controller;
    const check = () => {
      const request = { ...toRequestMessage(startRequest), onlyCheck: true };
      retrying(() => client.startSimulations(request, { signal, headers: tokenHeaders() }), {
        signal,
      }).then(
        (answer) => setChecked({ ...NOT_CHECKED, answer }),
        (error) => {
          if (!signal.aborted) setChecked(toRejectedResult(error));
        },
      );
    };
    const timer = setTimeout(check, DEBOUNCE_MS);
    return () => {
      clearTimeout(timer);
      controller.abort();
    };
  }, [client, startRequest, version, token]);
  return checked;
}

function toRejectedResult(error: unknown): CheckResult {
  const needsToken = error instanceof ConnectError && error.code === Code.Unauthenticated;
  return { ...NOT_CHECKED, problems: needsToken ? [] : extractServerProblems(error), needsToken };
}

/** Builds the request message for `StartSimulations`. */
function toRequestMessage({ files, examples, graphs }: StartRequest) {
  return { files: [...files], examples: [...examples], graphs: [...graphs] };
}

/**
 * Returns a `start` function, which starts simulations and then navigates to them. Also returns the state of the latest
 * attempt to start.
 *
 * @param token the access token. When it changes, an earlier rejection by the server is no longer reported
 */
export function useSubmit(token: string): {
  readonly isStarting: boolean;
  /** Returns why the server rejected this request, or null if it was not rejected or a later request has been sent. */
  readonly getRejection: (startRequest: StartRequest) => CheckResult | null;
  readonly start: (startRequest: StartRequest) => Promise<void>;
} {
  const client = useClient();
  const [isStarting, setStarting] = useState(false);
  const [rejection, setRejection] = useState<{
    asked: StartRequest;
    token: string;
    checked: CheckResult;
  } | null>(null);
  async function start(startRequest: StartRequest) {
    setStarting(true);
    setRejection(null);
    try {
      await startAndNavigate(client, toRequestMessage(startRequest));
    } catch (error) {
      setRejection({ asked: startRequest, token, checked: toRejectedResult(error) });
    }
    setStarting(false);
  }
  const getRejection = (startRequest: StartRequest) =>
    rejection?.asked === startRequest && rejection.token === token ? rejection.checked : null;
  return { isStarting, getRejection, start };
}
