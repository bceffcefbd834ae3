/**
 * What people and programs use.
 *
 * cli/ is the command `gossip`, with one file for each command; bin/gossip.js starts it. library/ is the package
 * `gossip`, and deprecated/ keeps the exports of earlier releases working. In page/, server/ serves the page in web/,
 * and replay/ plays stored runs again on both sides.
 *
 * Each app has its own entry point, which package.json or build.ts names.
 */
export {};
