/**
 * Answers the requests of a stream in parallel and yields each answer as soon as it is ready. Ends after the last
 * answer once the requests have ended. Throws the first error of a request or an answer.
 */
export async function* answerEach<Request, Response>(
  requests: AsyncIterable<Request>,
  answer: (request: Request) => Promise<Response>,
): AsyncGenerator<Response> {
  const ready: Response[] = [];
  let failure: { readonly error: unknown } | null = null;
  let pending = 1; // the reading of requests itself
  let wake = () => {};
  const settle = (promise: Promise<unknown>) =>
    promise
      .catch((error) => {
        failure ??= { error };
      })
      .finally(() => {
        pending--;
        wake();
      });
  const read = async () => {
    for await (const request of requests) {
      pending++;
      void settle(answer(request).then((response) => ready.push(response)));
    }
  };
  void settle(read());
  for (;;) {
    if (failure !== null) throw (failure as { error: unknown }).error;
    const response = ready.shift();
    if (response !== undefined) yield response;
    else if (pending === 0) return;
    else {
      await new Promise<void>((resolve) => {
        wake = resolve;
      });
    }
  }
}
