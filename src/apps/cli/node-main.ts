import { nodeCommand } from './node.ts';
import { runProgram } from './program.ts';

/**
 * Runs the program with `node` as its only command. Takes and returns the same as `main`. Hundreds of hosts may start
 * at once, so the bundle has this entry point in a few separate files that load fast.
 */
export function main(args: readonly string[]): Promise<number> {
  return runProgram({ node: async () => nodeCommand }, args);
}
