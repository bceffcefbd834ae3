/** Creates a layout worker. Null in an exported page, which contains precomputed node positions. */
export let createLayoutWorker: (() => Worker) | null = null;

/** Sets how layout workers are created. */
export function setLayoutWorker(create: () => Worker): void {
  createLayoutWorker = create;
}
