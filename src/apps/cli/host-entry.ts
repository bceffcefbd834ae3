/**
 * The entry point of `gossip host` and `gossip node`, which bin/gossip.js imports as `#host`. Hundreds of these
 * processes may start at once, so it is bundled without the other commands.
 */
import { hostCommand, loadNodeCommand } from './node/command.ts';
import { abandonThreads, exitSoon } from './node/prompt-exit.ts';
import { runProcess } from './program/process.ts';
import { runProgram } from './program/program.ts';

runProcess(async (args) => {
  const code = await runProgram({ node: loadNodeCommand, host: async () => hostCommand }, args);
  exitSoon(code);
  return code;
});
process.on('exit', abandonThreads);
