/** Creates a layout worker; null on an exported page, which contains the positions. */
export let createLayoutWorker: (() => Worker) | null = null;

/** Sets how layout workers are created. */
export function setLayoutWorker(create: () => Worker): void {
  createLayoutWorker = create;
}
