import type { DescMethod } from '@bufbuild/protobuf';
import { Code } from '@connectrpc/connect';
import { Step, StepService, type TakeStepsResponse } from '../../base/gen/gossip/v1/node_pb.ts';
import {
  type Caller,
  type CallerSettings,
  createCallError,
  type StreamEvents,
} from '../../server/caller.ts';

export interface StepStream {
  /** False until the node has answered on the stream, and permanently once it has ended. */
  isOpen(): boolean;
  /** Returns the `nextPartner` of the last step. Empty unless the stream is open. */
  nextPartner(): string;
  /**
   * Takes a step on the open stream, and fails as a unary call of `method` would. A failure ends the stream.
   *
   * @param deadline in milliseconds
   */
  take(step: Step, method: DescMethod, deadline: number): Promise<TakeStepsResponse>;
}

/** Proxies limit the duration and the size of a request, so a stream is replaced after this many milliseconds. */
const MAX_AGE_MS = 10_000;

/** Begins to open a stream. It closes with its caller. */
export function openStepStream(
  caller: Caller,
  { peerDescription }: CallerSettings,
  maxAge = MAX_AGE_MS,
): StepStream {
  const pending: PromiseWithResolvers<TakeStepsResponse>[] = [];
  let state: 'opening' | 'open' | 'ended' = 'opening';
  let nextPartner = '';
  const events: StreamEvents<typeof StepService.method.takeSteps> = {
    onAnswer(response) {
      if (state === 'opening') state = 'open';
      else if (state === 'open') {
        nextPartner = response.nextPartner;
        pending.shift()?.resolve(response);
      }
    },
    onEnd: ({ cause }) => end(cause),
  };
  let stream = caller.stream(StepService.method.takeSteps, events);
  let openedAt = performance.now();

  function replace(): void {
    stream.cancel();
    stream = caller.stream(StepService.method.takeSteps, events);
    openedAt = performance.now();
  }

  function end(cause: unknown): void {
    state = 'ended';
    nextPartner = '';
    stream.cancel();
    for (const { reject } of pending.splice(0)) reject(cause);
  }

  function expire(deadline: number): void {
    const error = new Error(`the deadline of ${deadline} ms has passed`);
    end(Object.assign(error, { code: Code.DeadlineExceeded }));
  }

  stream.write({ step: Step.UNSPECIFIED });
  return {
    isOpen: () => state === 'open',
    nextPartner: () => nextPartner,
    async take(step, method, deadline) {
      if (pending.length === 0 && performance.now() - openedAt >= maxAge) replace();
      const response = Promise.withResolvers<TakeStepsResponse>();
      const timer = setTimeout(expire, deadline, deadline);
      pending.push(response);
      stream.write({ step });
      try {
        return await response.promise;
      } catch (cause) {
        throw createCallError(peerDescription, method.name, cause as Error);
      } finally {
        clearTimeout(timer);
      }
    },
  };
}
