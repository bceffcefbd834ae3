import type { MessageInitShape } from '@bufbuild/protobuf';
import { Code, ConnectError } from '@connectrpc/connect';
import { useEffect, useMemo, useState } from 'preact/hooks';
import type {
  StepNodesRequestSchema,
  StepNodesResponse,
  WatchedNodes,
} from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { assessAgreement } from '../../../../../cluster/node-service/state.ts';
import { useClient } from '../../calls/client.ts';
import { storedToken, tokenHeaders } from '../../calls/token.ts';
import { errorText } from '../../calls/use-request.ts';
import { useSettled } from '../../use-settled.ts';
import { timeRound } from './turns.ts';

type Step = MessageInitShape<typeof StepNodesRequestSchema>['step'];

/** How the visitor steps node services. */
export interface Steps {
  readonly isAllowed: boolean;
  /** Why the server refuses all steps, or an empty string. */
  readonly readOnlyReason: string;
  /** Whether to ask the visitor for the server's token. */
  readonly asksForToken: boolean;
  readonly onToken: (token: string) => void;
  /** Whether a step is taking long. */
  readonly isSlow: boolean;
  /** What went wrong in the latest step. */
  readonly problems: readonly string[];
  /** Whether rounds follow each other until they can change nothing more. */
  readonly isPlaying: boolean;
  /** Whether a round could change nothing, so that playing begins with a reset. */
  readonly isSettled: boolean;
  readonly togglePlay: () => void;
  /** Stops playing, and takes one step. */
  readonly take: (step: Step) => void;
}

/** The pause between two rounds that play, in milliseconds. */
const PAUSE_MS = 800;
/** A step that takes longer than this many milliseconds is announced. */
const SLOW_MS = 1000;

/** Sends the visitor's steps to the server. Their effects arrive with the next report. */
export function useSteps({ readOnlyReason, needsToken, isDown, nodes }: WatchedNodes): Steps {
  const client = useClient();
  const [token, setToken] = useState(storedToken);
  const [isTokenMissing, setTokenMissing] = useState(token === '');
  const [problems, setProblems] = useState<readonly string[]>([]);
  const [isPlaying, setPlaying] = useState(false);
  const [pending, setPending] = useState(0);
  const { isSettled } = useMemo(() => assessAgreement(nodes, isDown), [nodes]);
  const isSlow = useSettled(pending > 0, SLOW_MS) && pending > 0;
  // A call that failed is out of date once the report says which nodes are down.
  useEffect(() => setProblems([]), [isDown.join()]);
  useEffect(() => {
    // A link can bring the token while the view is open.
    const read = (): void => {
      if (storedToken() === token) return;
      setToken(storedToken());
      setTokenMissing(false);
      setProblems([]);
    };
    addEventListener('hashchange', read);
    return () => removeEventListener('hashchange', read);
  }, [token]);

  async function send(step: Step): Promise<StepNodesResponse | null> {
    setPending((count) => count + 1);
    try {
      const response = await client.stepNodes({ step }, { headers: tokenHeaders() });
      setProblems(response.problems);
      setTokenMissing(false);
      return response;
    } catch (error) {
      const isRejected = ConnectError.from(error).code === Code.Unauthenticated;
      setProblems([isRejected ? 'the server has another token' : errorText(error)]);
      if (isRejected) setTokenMissing(true);
      return null;
    } finally {
      setPending((count) => count - 1);
    }
  }

  useEffect(() => {
    if (!isPlaying) return;
    let isOver = false;
    async function play(step: Step): Promise<void> {
      if (isOver) return;
      const response = await send(step);
      const playTime = step?.case === 'round' ? timeRound(nodes.length) : 0;
      if (response !== null && !response.isSettled)
        return void setTimeout(play, playTime + PAUSE_MS, { case: 'round', value: true });
      setTimeout(() => isOver || setPlaying(false), response === null ? 0 : playTime);
    }
    void play({ case: isSettled ? 'reset' : 'round', value: true });
    return () => {
      isOver = true;
    };
  }, [isPlaying]);

  return {
    isAllowed: readOnlyReason === '' && (!needsToken || token !== ''),
    readOnlyReason,
    asksForToken: readOnlyReason === '' && needsToken && isTokenMissing,
    onToken: setToken,
    isSlow,
    problems,
    isPlaying,
    isSettled,
    togglePlay: () => setPlaying(!isPlaying),
    take(step) {
      setPlaying(false);
      void send(step);
    },
  };
}
