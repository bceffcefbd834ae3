/**
 * The entry point of `gossip host` and `gossip node`, which bin/gossip.js imports as `#host`. Hundreds of these
 * processes may start at once, so it is bundled without the other commands.
 */
import { hostCommand, loadNodeCommand } from './node/command.ts';
import { runProcess } from './program/process.ts';
import { runProgram } from './program/program.ts';

runProcess((args) => runProgram({ node: loadNodeCommand, host: async () => hostCommand }, args));
