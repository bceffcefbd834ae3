/**
 * The entry point of `gossip kv` and `gossip members`, which bin/gossip.js imports as `#client`. Scripts run them in
 * loops, so it is bundled without the other commands.
 */
import { kvCommand } from './kv/command.ts';
import { membersCommand } from './kv/members.ts';
import { protectFiles } from './output/protection.ts';
import { runProcess } from './program/process.ts';
import { runProgram } from './program/program.ts';

const COMMANDS = { kv: async () => kvCommand, members: async () => membersCommand };

runProcess((args) => runProgram(COMMANDS, args, {}, protectFiles));
