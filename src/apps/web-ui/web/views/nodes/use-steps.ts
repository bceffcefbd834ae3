import type { MessageInitShape } from '@bufbuild/protobuf';
import { useEffect, useMemo, useState } from 'preact/hooks';
import type {
  StepNodesRequestSchema,
  WatchedNodes,
} from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { assessAgreement } from '../../../../../node/state.ts';
import { useClient } from '../../calls/client.ts';
import { timeRound } from './turns.ts';
import type { Calls } from './use-calls.ts';

type Step = MessageInitShape<typeof StepNodesRequestSchema>['step'];

export interface Steps {
  /** Why the server refuses all steps, or an empty string. */
  readonly readOnlyReason: string;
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

/** Sends the visitor's steps to the server. */
export function useSteps({ readOnlyReason, isDown, nodes }: WatchedNodes, calls: Calls): Steps {
  const client = useClient();
  const [isPlaying, setPlaying] = useState(false);
  const { isSettled } = useMemo(() => assessAgreement(nodes, isDown), [nodes]);
  const send = (step: Step) => calls.send(() => client.stepNodes({ step }));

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
    readOnlyReason,
    isPlaying,
    isSettled,
    togglePlay: () => setPlaying(!isPlaying),
    take(step) {
      setPlaying(false);
      void send(step);
    },
  };
}
