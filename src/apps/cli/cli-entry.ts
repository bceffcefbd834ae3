/** The entry point of all commands that have none of their own. bin/gossip.js imports it as `#cli`. */
import { main } from './main.ts';
import { runProcess } from './program/process.ts';

runProcess(main);
