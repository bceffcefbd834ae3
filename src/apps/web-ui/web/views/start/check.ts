import { useEffect, useRef, useState } from 'preact/hooks';
import type { StartSimulationsResponse } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { useClient } from '../../calls/client.ts';
import { bestClient } from '../../calls/searches.ts';
import { startAndNavigate } from '../../calls/starting.ts';
import { useRequest } from '../../calls/use-request.ts';
import { goTo, placeLink } from '../../place.ts';
import { useSettled } from '../../use-settled.ts';
import { extractServerProblems, type ServerProblem } from './problems.ts';

/** A file to upload with a request. */
export interface RequestFile {
  readonly name: string;
  readonly content: Uint8Array<ArrayBuffer>;
  /** The options for parsing the file, by field name, as the user typed them. */
  readonly reading?: Record<string, string>;
}

/** A request to start simulations or a search. */
export interface StartRequest {
  readonly isSearch?: boolean;
  readonly files: readonly RequestFile[];
  readonly examples: readonly string[];
  readonly graphs: readonly { readonly folder: string; readonly graph: string }[];
  readonly settings?: string;
  readonly tables?: readonly RequestFile[];
}

/** What would start. A search has only the notes. */
export type Planned = Pick<StartSimulationsResponse, 'warnings' | 'read'> &
  Partial<Pick<StartSimulationsResponse, 'jobs' | 'seconds' | 'resources'>>;

/** The result of a dry run, in which the server validates a request without starting anything. */
export interface CheckResult {
  readonly isChecking: boolean;
  /** Absent if the request has problems. */
  readonly answer?: Planned;
  readonly problems: readonly ServerProblem[];
}

/** The debounce delay in milliseconds, so that a request is not sent on every keystroke. */
const DEBOUNCE_MS = 400;
const NOT_CHECKED: CheckResult = { isChecking: false, problems: [] };

/** Asks the server to validate a request whenever it is a different object. Pass null if it is incomplete. */
function useCheck(request: StartRequest | null): CheckResult {
  const client = useClient();
  const settled = useSettled(request, DEBOUNCE_MS);
  const { value, cause, isPending } = useRequest(
    async (signal): Promise<Planned | undefined> => {
      if (settled === null) return undefined;
      const message = { ...toRequestMessage(settled), onlyCheck: true };
      const send = settled.isSearch ? bestClient.startSearch : client.startSimulations;
      return send(message, { signal });
    },
    [client, settled],
  );
  // The last result stays, so that its problems do not flicker while the user types.
  const last = useRef(NOT_CHECKED);
  if (!isPending)
    last.current = cause ? toRejectedResult(cause) : { ...NOT_CHECKED, answer: value };
  if (request === null) return NOT_CHECKED;
  return { ...last.current, isChecking: isPending || settled !== request };
}

function toRejectedResult(error: unknown): CheckResult {
  return { ...NOT_CHECKED, problems: extractServerProblems(error) };
}

/** Builds the request message for `StartSimulations` or `StartSearch`. */
function toRequestMessage({ files, examples, graphs, settings, tables = [] }: StartRequest) {
  return {
    files: [...files],
    examples: [...examples],
    graphs: [...graphs],
    settings,
    tables: [...tables],
  };
}

async function searchAndNavigate(request: StartRequest): Promise<void> {
  const { id } = await bestClient.startSearch(toRequestMessage(request));
  goTo(placeLink('best', { search: id }));
}

/** The state of a request that the user can submit. */
export interface Submission {
  /** The result of the dry run, or why the server rejected the start. */
  readonly checked: CheckResult;
  readonly isStarting: boolean;
  /** Starts the simulations or the search, and navigates there. */
  readonly start: () => Promise<void>;
}

/** Validates a request whenever it is a different object, and starts it. Pass null if it is incomplete. */
export function useSubmission(request: StartRequest | null): Submission {
  const client = useClient();
  const checked = useCheck(request);
  const [isStarting, setStarting] = useState(false);
  const [rejection, setRejection] = useState<CheckResult | null>(null);
  useEffect(() => setRejection(null), [request]);
  async function start() {
    if (request === null || isStarting) return;
    setStarting(true);
    setRejection(null);
    const started = request.isSearch
      ? searchAndNavigate(request)
      : startAndNavigate(client, toRequestMessage(request));
    await started.catch((error) => setRejection(toRejectedResult(error)));
    setStarting(false);
  }
  return { checked: rejection ?? checked, isStarting, start };
}
