/**
 * The function that creates a layout worker. The variable is null in an exported page, which needs no worker because it
 * contains precomputed node positions.
 */
export let createLayoutWorker: (() => Worker) | null = null;

/** Sets how layout workers are created. */
export function setLayoutWorker(create: () => Worker): void {
  createLayoutWorker = create;
}
