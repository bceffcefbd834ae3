import { nodeCommand } from './node.ts';
import { runProgram } from './program.ts';

/**
 * Runs the program with `node` as its only command, with the same signature as the full `main`. Hundreds of hosts may
 * start at once, so this entry point is bundled separately, into a few files that load fast.
 */
export function main(args: readonly string[]): Promise<number> {
  return runProgram({ node: async () => nodeCommand }, args);
}
