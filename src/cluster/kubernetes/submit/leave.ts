import { createInterface } from 'node:readline';

/**
 * Asks at the terminal whether to leave simulations running in the cluster. Returns true by default, and without a
 * terminal.
 *
 * @param question the question; "[Y/n]" is added
 */
export function isLeftRunning(question: string): Promise<boolean> {
  if (!process.stdin.isTTY || !process.stderr.isTTY) return Promise.resolve(true);
  // In its normal mode, the terminal turns Ctrl-C into a signal, which terminates the process.
  const lines = createInterface({ input: process.stdin, terminal: false });
  process.stderr.write(`${question} [Y/n] `);
  return new Promise((resolve) => {
    lines.once('line', (line) => {
      resolve(!/^\s*n/i.test(line));
      lines.close();
    });
    lines.once('close', () => resolve(true));
  });
}
