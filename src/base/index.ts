/**
 * What every wing needs, and what knows nothing of gossip.
 *
 * - errors/: the one error class, with a code and a message for people.
 * - random/: counter-based draws. A draw is a function of the seed and of its name, so it has no state to share.
 * - schema/: zod schemas for what people write, and their messages.
 * - statistics/: summaries, intervals and tests.
 * - runtime/: threads, caches, the program's own files, and the loader of WebAssembly.
 * - plugins/: the registry of strategies, protocols and measures; finds, loads and checks those that users bring.
 * - gen/: generated from proto/ and kernel/ by `npm run proto`.
 *
 * Import a part by its own index.ts, so that a command loads only what it uses.
 */
export {};
