import { create } from '@bufbuild/protobuf';
import { useEffect, useMemo, useState } from 'preact/hooks';
import {
  type GraphPicture,
  GraphPictureSchema,
} from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { useCall } from '../../calls/use-request.ts';
import { LARGE_GRAPH, type NodePositions } from '../geometry.ts';
import type { LayoutRequest, LayoutStep } from './layout.worker.ts';
import { roughLayout } from './rough-layout.ts';
import { createLayoutWorker } from './start-worker.ts';

/** A graph that can be drawn while its layout is still converging. */
interface SettlingPicture {
  /** The graph with its initial positions, or undefined until those are known. */
  readonly picture: GraphPicture | undefined;
  /** The latest positions, or null to use the positions in `picture`. */
  readonly places: LayoutStep | null;
  readonly error: string | undefined;
}

/**
 * Requests a graph, and lays it out in a worker if the response has no positions. Sends no request if `folder` or
 * `graph` is empty.
 */
export function usePicture(folder: string, graph: string): SettlingPicture {
  const { value: response, error } = useCall(
    'getGraph',
    folder === '' || graph === '' ? null : { folder, graph, withoutLayout: true },
  );
  const value = response?.graph;
  const [settled, setSettled] = useState<Omit<SettlingPicture, 'error'> & { of: unknown }>();
  const rough = useMemo(() => {
    if (value === undefined || value.x.length > 0 || value.names.length <= LARGE_GRAPH) return null;
    const layout = roughLayout(value.names.length, value);
    return { layout, picture: withPositions(value, layout) };
  }, [value]);
  useEffect(() => {
    if (value === undefined || value.x.length === value.names.length) return;
    let picture = rough?.picture;
    return layOut(value, rough?.layout ?? null, (places) => {
      picture ??= withPositions(value, places);
      setSettled({ of: value, picture, places });
    });
  }, [value]);
  const isPlaced = value !== undefined && value.x.length === value.names.length;
  if (isPlaced) return { picture: value, places: null, error };
  return settled?.of === value && settled !== undefined
    ? { picture: settled.picture, places: settled.places, error }
    : { picture: rough?.picture, places: null, error };
}

/**
 * Lays out a graph in a worker, starting from the rough positions if there are any. Calls `onStep` repeatedly while the
 * layout converges, or only with the final layout if the user prefers reduced motion. Returns a function that stops the
 * worker.
 */
export function layOut(
  { names, sources, targets }: Pick<GraphPicture, 'names' | 'sources' | 'targets'>,
  rough: LayoutRequest['rough'],
  onStep: (step: LayoutStep) => void,
): () => void {
  const worker = createLayoutWorker();
  const prefersReducedMotion = matchMedia('(prefers-reduced-motion: reduce)').matches;
  worker.onmessage = ({ data }: MessageEvent<LayoutStep>) => {
    if (data.isOver) worker.terminate();
    else if (prefersReducedMotion) return;
    onStep(data);
    // Send `shown` only after the next frame, so that the worker cannot send layouts faster than they are drawn.
    requestAnimationFrame(() => setTimeout(() => worker.postMessage('shown'), 0));
  };
  const request: LayoutRequest = {
    nodes: names.length,
    sources: Uint32Array.from(sources),
    targets: Uint32Array.from(targets),
    rough,
  };
  worker.postMessage(request);
  return () => worker.terminate();
}

function withPositions(graph: GraphPicture, { x, y }: NodePositions): GraphPicture {
  return create(GraphPictureSchema, { ...graph, x: Array.from(x), y: Array.from(y) });
}
