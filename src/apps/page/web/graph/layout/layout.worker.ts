import { keyOf, Purpose, sequence } from '../../../../../base/random/index.ts';
import { graphFromEdges } from '../../../../../graph/index.ts';
import { communities } from '../../../../../graph/measures/louvain.ts';
import { type GraphLayout, isHigh, settle } from '../../../../../simulation/pictures/layout.ts';

/** A graph to lay out, as the ends of its edges. */
export interface LayoutRequest {
  readonly nodes: number;
  readonly sources: Uint32Array;
  readonly targets: Uint32Array;
  /** The positions that are shown already; null: none. */
  readonly rough: GraphLayout | null;
}

/** The positions of all nodes: x to the right, y down, in any unit. */
export interface LayoutStep {
  readonly x: Float64Array;
  readonly y: Float64Array;
  /** Whether these are the final positions. */
  readonly isOver: boolean;
}

/** Time between two steps that are shown, in milliseconds. */
const PAUSE = 120;
/** Larger graphs are drawn less often, since that takes longer, and at once, without looking for communities. */
const MANY_NODES = 20_000;

const scope = globalThis as unknown as {
  onmessage: (event: MessageEvent<LayoutRequest | 'shown'>) => void;
  postMessage: (step: LayoutStep) => void;
};

/** Whether the previous step has been drawn. Otherwise the next one is left out. */
let isShown = true;

scope.onmessage = ({ data }) => {
  if (data === 'shown') isShown = true;
  else void layOut(data);
};

/** Computes a layout, and sends the positions while it settles. */
async function layOut({ nodes, sources, targets, rough }: LayoutRequest): Promise<void> {
  const graph = graphFromEdges(nodes, sources, targets);
  // They only separate the parts of the picture. The communities of a simulation depend on its seed.
  const key = keyOf({ seed: 0, graphWords: [nodes, sources.length] }, Purpose.community);
  const found = nodes > MANY_NODES ? null : communities(graph, sequence(key));
  const settling = settle(graph, found, true, rough);
  let isTurned: boolean | null = rough === null ? null : false;
  const send = (isOver: boolean) => {
    const layout = settling.layout();
    // Decided once, so that the picture does not turn while it settles.
    if (isTurned === null && (isOver || steps > 5)) isTurned = isHigh(layout);
    const { x, y } = layout;
    scope.postMessage({ ...(isTurned ? { x: y, y: x } : { x, y }), isOver });
    isShown = false;
  };
  let steps = 0;
  if (rough === null) send(false);
  let last = performance.now();
  const pause = nodes > MANY_NODES ? 20 * PAUSE : PAUSE;
  while (settling.step()) {
    steps++;
    if (performance.now() - last < pause) continue;
    // Receives the message that the previous step has been drawn.
    await new Promise((resolve) => setTimeout(resolve, 0));
    if (isShown) send(false);
    last = performance.now();
  }
  send(true);
}
