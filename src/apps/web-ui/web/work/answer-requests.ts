import { errorText, type Message } from '../../../../base/errors/index.ts';

/** A worker's partial or final result for a request. */
export interface Progress<Found, Text extends Message = string> {
  readonly found?: Found;
  /** Whether the worker has finished, so that no further updates will follow. */
  readonly isOver: boolean;
  /** The error message, if the work failed. */
  readonly problem?: Text;
}

/**
 * Makes the current worker handle the requests sent by `useWork`.
 *
 * @param work returns or resolves to the final result. Before that, it may report partial results through its callback.
 */
export function answerRequests<Request>(
  work: (request: Request, report: (found: unknown) => void) => unknown,
): void {
  const post: (progress: Progress<unknown, Message>) => void = (progress) => postMessage(progress);
  addEventListener('message', async ({ data }: MessageEvent<Request>) => {
    try {
      post({ found: await work(data, (found) => post({ found, isOver: false })), isOver: true });
    } catch (error) {
      post({ problem: errorText(error), isOver: true });
    }
  });
}
