import { withPlace } from '../../../base/errors/index.ts';
import { explainUncaught } from '../../../base/plugins/uncaught.ts';
import { catchSignals } from '../../../base/runtime/signals.ts';
import { expandWildcards } from '../flags/wildcards.ts';
import { notice } from '../terminal/print.ts';

/**
 * Runs a command line as the main program of this process. Handles signals and errors on the standard streams, and sets
 * the exit code.
 *
 * @param main takes the arguments without the program's name, and returns the exit code
 */
export function runProcess(main: (args: readonly string[]) => Promise<number>): void {
  const given = process.argv.slice(2);
  const args = process.platform === 'win32' ? given.flatMap(expandWildcards) : given;
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    // Ignore EPIPE: a reader such as head may close the pipe early.
    if (error.code === 'EPIPE') return;
    console.error(`gossip: cannot write to standard output: ${error.message}`);
    process.exit(1);
  });
  // A closed standard error must not stop the command or change its exit code.
  process.stderr.on('error', () => {});
  // A terminal without a size, as under `script` or `docker exec`, reports a width of 0. Treat that as unknown.
  for (const stream of [process.stdout, process.stderr]) {
    if (stream.columns === 0)
      Object.defineProperty(stream, 'columns', { value: undefined, writable: true });
  }

  process.on('uncaughtException', (error) => {
    const explained = explainUncaught(error);
    if (explained === null) console.error(error);
    else notice(withPlace(explained));
    process.exit(explained === null ? 1 : 2);
  });

  // In a container, the process with PID 1 ignores the signals that it does not catch.
  if (process.pid === 1) catchSignals();

  // A host or node service calls process.exit itself when its runner stops it.
  let mayExit = args[0] === 'node' || args[0] === 'host';
  process.on('exit', (code) => {
    if (mayExit || code !== 0) return;
    console.error(
      'gossip: the process exited before the command had finished: a custom strategy must neither call process.exit nor await a promise that never settles; to test a strategy, run gossip strategies check',
    );
    process.exitCode = 2;
  });

  // Do not await this. If custom code awaits a promise that never settles, Node would report an unsettled top-level
  // await on this line, which would be misleading.
  main(args).then((code) => {
    process.exitCode = code;
    mayExit = true;
  });
}
