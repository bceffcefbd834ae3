/** Creates a layout worker. It is null in an exported page, which contains precomputed positions. */
export let createLayoutWorker: (() => Worker) | null = null;

/** Sets how layout workers are created. */
export function setLayoutWorker(create: () => Worker): void {
  createLayoutWorker = create;
}
