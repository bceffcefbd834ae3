/**
 * The entry points for users and for other programs.
 *
 * - cli/ is the `gossip` command, which bin/gossip.js starts. Each subcommand has a folder with its command.ts and its
 *   tests. They share program/, flags/ and terminal/, and across-commands/ has the tests that span several of them.
 * - library/ is the `gossip` package, and server-library/ has its entries that need Node or Deno.
 * - web-ui/ is the web UI: server/ serves the browser code in web/, and replay/ replays stored runs, both on the server
 *   and in the browser.
 *
 * Each app has a separate entry point, listed in package.json or build.ts. licenses/ collects their notices.
 */
export {};
