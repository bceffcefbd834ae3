import { deriveStreamKey, Purpose, sequence } from '../../../../../base/random/index.ts';
import { graphFromEdges } from '../../../../../graph/index.ts';
import { communities } from '../../../../../graph/measures/louvain.ts';
import {
  type GraphLayout,
  isTall,
  startLayout,
} from '../../../../../simulation/pictures/layout.ts';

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
/**
 * In a graph with more nodes than this, intermediate layouts are sent less often, because drawing each one takes
 * longer. Community detection is also skipped for such a graph, so that the layout starts immediately.
 */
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
  // These communities are used only to separate clusters in the layout, so a fixed seed is enough. They may differ from
  // the communities in a simulation, which are detected with the simulation's seed.
  const key = deriveStreamKey({ seed: 0, graphWords: [nodes, sources.length] }, Purpose.community);
  const found = nodes > MANY_NODES ? null : communities(graph, sequence(key));
  const settling = startLayout(graph, found, true, rough);
  let isTransposed: boolean | null = rough === null ? null : false;
  const send = (isOver: boolean) => {
    const layout = settling.layout();
    // Decide only once whether to swap the axes, so that the picture does not flip while the layout converges.
    if (isTransposed === null && (isOver || steps > 5)) isTransposed = isTall(layout);
    const { x, y } = layout;
    scope.postMessage({ ...(isTransposed ? { x: y, y: x } : { x, y }), isOver });
    isShown = false;
  };
  let steps = 0;
  if (rough === null) send(false);
  let last = performance.now();
  const pause = nodes > MANY_NODES ? 20 * UPDATE_INTERVAL_MS : UPDATE_INTERVAL_MS;
  while (settling.step()) {
    steps++;
    if (performance.now() - last < pause) continue;
    // Yield to the event loop to receive the `shown` message for the previous step.
    await new Promise((resolve) => setTimeout(resolve, 0));
    if (isShown) send(false);
    last = performance.now();
  }
  send(true);
}
