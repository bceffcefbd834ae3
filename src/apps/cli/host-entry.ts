/**
 * The entry point of `gossip node`, which bin/gossip.js imports as `#host`. Hundreds of hosts may start at once, so it
 * is bundled without the other commands.
 */
import { nodeCommand } from './node.ts';
import { runProcess } from './process.ts';
import { runProgram } from './program.ts';

runProcess((args) => runProgram({ node: async () => nodeCommand }, args));
