import type { Camera } from 'sigma';
import type { CameraState } from 'sigma/types';

/**
 * The visible area of a graph. `x` and `y` are the center of that area, as fractions of the graph's extent. `ratio` is
 * the size of the area relative to the graph, so 1 shows the whole graph.
 */
interface View {
  readonly x: number;
  readonly y: number;
  readonly ratio: number;
}

/** The subset of sigma's camera API that keyboard navigation needs. */
export interface Movable {
  getState(): View;
  setState(state: View): unknown;
}

/** The camera's keyboard shortcuts, for the help dialog. */
export const CAMERA_KEYS = [
  ['+ −', 'zoom (when the graph has focus)'],
  ['← ↑ → ↓', 'move (when the graph has focus)'],
  ['0', 'fit the whole graph (when the graph has focus)'],
] as const;

/** How far one key press pans, as a fraction of the visible area. */
const STEP = 0.15;
const ZOOM = 1.5;
const DIRECTIONS: Readonly<Record<string, readonly [x: number, y: number]>> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, 1],
  ArrowDown: [0, -1],
};

/** Moves a camera according to a key. Returns false if the key has no effect. */
export function moveCamera(camera: Movable, key: string): boolean {
  const state = stateAfter(camera.getState(), key);
  if (state !== null) camera.setState(state);
  return state !== null;
}

function stateAfter({ x, y, ratio }: View, key: string): View | null {
  const direction = Object.hasOwn(DIRECTIONS, key) ? DIRECTIONS[key] : null;
  if (direction !== null)
    return { x: x + direction[0] * STEP * ratio, y: y + direction[1] * STEP * ratio, ratio };
  if (key === '+' || key === '=') return { x, y, ratio: ratio / ZOOM };
  if (key === '-' || key === '−') return { x, y, ratio: ratio * ZOOM };
  return key === '0' ? { x: 0.5, y: 0.5, ratio: 1 } : null;
}

/** Synchronizes the cameras of several drawn graphs. */
export interface CameraLink {
  /** Adds a camera, which moves with the others. Returns a function that removes it. */
  join(camera: Camera): () => void;
}

export function createCameraLink(): CameraLink {
  const cameras = new Set<Camera>();
  let moving = false;
  return {
    join(camera) {
      const [other] = cameras;
      if (other !== undefined) camera.setState(other.getState());
      const moved = (state: CameraState) => {
        // Ignore the `updated` events that this handler itself triggers on the other cameras.
        if (moving) return;
        moving = true;
        for (const each of cameras) if (each !== camera) each.setState(state);
        moving = false;
      };
      cameras.add(camera);
      camera.on('updated', moved);
      return () => {
        cameras.delete(camera);
        camera.off('updated', moved);
      };
    },
  };
}
