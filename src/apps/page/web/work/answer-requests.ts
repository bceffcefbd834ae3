/** What a worker has found for a request so far. */
export interface Progress<Found> {
  readonly found?: Found;
  /** Whether nothing more will come. */
  readonly isOver: boolean;
  /** Why it failed; absent if it did not. */
  readonly problem?: string;
}

/**
 * Makes this worker answer the requests of `useWork`.
 *
 * @param work resolves to all that it found. Until then, it may tell what it has so far.
 */
export function answerRequests<Request>(
  work: (request: Request, tell: (found: unknown) => void) => Promise<unknown>,
): void {
  const post: (progress: Progress<unknown>) => void = (progress) => postMessage(progress);
  addEventListener('message', async ({ data }: MessageEvent<Request>) => {
    try {
      post({ found: await work(data, (found) => post({ found, isOver: false })), isOver: true });
    } catch (error) {
      post({ problem: (error as Error).message, isOver: true });
    }
  });
}
