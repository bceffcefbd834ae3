/** The nodes of a shard that may be able to advance. */
export interface Awake {
  add(node: number): void;
  /**
   * Takes in a message, and then advances all nodes that it has woken. Strategies and protocols can throw, which fails the
   * rounds: the caller may be a socket that knows nothing of them.
   */
  run(takeIn: () => void): void;
  /** Calls `fail` with the errors of the next rounds. */
  begin(fail: (error: unknown) => void): void;
}

/** Creates the queue. `advance` advances a node as far as possible. */
export function createAwake(advance: (node: number) => void): Awake {
  const nodes: number[] = [];
  let isRunning = false;
  let fail: (error: unknown) => void = () => {};
  return {
    add: (node) => void nodes.push(node),
    begin(onError) {
      fail = onError;
    },
    run(takeIn) {
      try {
        takeIn();
        // Replies may arrive while nodes are being advanced. They then only add nodes to the queue.
        if (isRunning) return;
        isRunning = true;
        while (nodes.length > 0) advance(nodes.pop()!);
        isRunning = false;
      } catch (error) {
        fail(error);
      }
    },
  };
}
