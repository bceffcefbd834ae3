/** Creates a layout worker. Each entry point sets it, because a single HTML file must contain its worker. */
export let createLayoutWorker: () => Worker;

/** Sets how layout workers are created. */
export function setLayoutWorker(create: () => Worker): void {
  createLayoutWorker = create;
}
