/**
 * Answers from stored runs.
 *
 * results/ lists, reads, verifies and packs simulations. compare/ summarizes their rows and contrasts them with a
 * baseline. report/ draws a comparison as figures, and as a document with its methods.
 *
 * Import a part by its own index.ts, so that a command loads only what it uses.
 */
export {};
