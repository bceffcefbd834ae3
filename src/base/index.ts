/**
 * The base layer: utilities that all other layers use and that are not specific to gossip.
 *
 * - errors/: the single error class, and the messages of errors and warnings.
 * - text/: counts with their nouns, booleans, the quoting of untrusted text, suggestions for misspelled words, and
 *   YAML output, which is imported from its own file because it loads a large library.
 * - random/: counter-based random numbers. A draw depends only on the seed and on what it is drawn for, so there is no
 *   shared state.
 * - schema/: zod schemas for user input, and their error messages.
 * - statistics/: summary statistics, confidence intervals and hypothesis tests.
 * - runtime/: threads, caches, the paths of the program's files, and the WebAssembly loader.
 * - plugins/: the registry of strategies, protocols and measures. It finds, loads and checks custom code.
 * - log.ts: the logger of servers.
 * - gen/: generated from proto/ and kernel/ by `npm run proto`.
 *
 * Import each folder through its index.ts, so that a command loads only what it uses.
 */
export {};
