/** The entry point of all commands except `gossip host` and `gossip node`. bin/gossip.js imports it as `#cli`. */
import { main } from './main.ts';
import { runProcess } from './program/process.ts';

runProcess(main);
