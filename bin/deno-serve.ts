/*
 * The node that the environment variables describe, as a fetch handler for Deno. Users' commands name this path:
 *
 *   deno serve --no-prompt --allow-env --allow-net --port 50051 bin/deno-serve.ts
 */
export { default } from '../src/node/deno-serve.ts';
