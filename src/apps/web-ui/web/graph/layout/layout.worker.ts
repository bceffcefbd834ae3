import { graphFromEdges } from '../../../../../graph/index.ts';
import { type GraphLayout, startLayout } from '../../../../../simulator/pictures/layout.ts';

/** A graph to lay out, given as an edge list. */
export interface LayoutRequest {
  readonly nodes: number;
  readonly sources: Uint32Array;
  readonly targets: Uint32Array;
  /** The rough positions that are already on screen, or null if there are none. */
  readonly rough: GraphLayout | null;
}

/** The positions of all nodes: x to the right, y down, in any unit. */
export interface LayoutStep {
  readonly x: Float64Array;
  readonly y: Float64Array;
  /** Whether these are the final positions. */
  readonly isOver: boolean;
}

/** The interval between intermediate layouts sent for display, in milliseconds. */
const UPDATE_INTERVAL_MS = 120;
/** In a graph with more nodes than this, intermediate layouts are sent less often, because drawing each takes longer. */
const MANY_NODES = 20_000;

const scope = globalThis as unknown as {
  onmessage: (event: MessageEvent<LayoutRequest | 'shown'>) => void;
  postMessage: (step: LayoutStep) => void;
};

/**
 * Whether the main thread has drawn the most recently sent layout. While this is false, no further intermediate layout
 * is sent.
 */
let isShown = true;

scope.onmessage = ({ data }) => {
  if (data === 'shown') isShown = true;
  else void layOut(data);
};

/** Computes a layout, and sends intermediate positions while it converges. */
async function layOut({ nodes, sources, targets, rough }: LayoutRequest): Promise<void> {
  const graph = graphFromEdges(nodes, sources, targets);
  const settling = startLayout(graph, null, rough);
  const send = (isOver: boolean) => {
    scope.postMessage({ ...settling.layout(), isOver });
    isShown = false;
  };
  if (rough === null) send(false);
  let last = performance.now();
  const pause = nodes > MANY_NODES ? 20 * UPDATE_INTERVAL_MS : UPDATE_INTERVAL_MS;
  while (settling.step()) {
    if (performance.now() - last < pause) continue;
    // Yield to the event loop to receive the `shown` message for the previous step.
    await new Promise((resolve) => setTimeout(resolve, 0));
    if (isShown) send(false);
    last = performance.now();
  }
  send(true);
}
