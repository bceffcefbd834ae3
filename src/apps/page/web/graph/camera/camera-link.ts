import type { Camera } from 'sigma';
import type { CameraState } from 'sigma/types';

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
        // Ignores the updates that this function causes itself.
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
