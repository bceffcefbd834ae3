/**
 * The entry points for users and for other programs.
 *
 * cli/ is the `gossip` command, with one file per subcommand; bin/gossip.js starts it. library/ is the `gossip`
 * package, server-library/ has its entries that need Node or Deno, and deprecated/ keeps the exports of earlier
 * releases working. web-ui/ is the web UI: server/ serves the browser code in web/, and replay/ replays stored runs, both
 * on the server and in the browser.
 *
 * Each app has a separate entry point, which is listed in package.json or build.ts.
 */
export {};
