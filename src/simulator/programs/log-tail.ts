import { errorText, msg } from '../../base/errors/index.ts';
import { visibleLine } from '../../base/text/index.ts';
import { NodeFailure } from '../model/protocols/node-failure.ts';
import type { Environment } from './program.ts';

/** How many lines of stderr an error shows. */
const LOG_LINES = 10;
/** How many characters of each line it shows. */
const LOG_LINE_LENGTH = 200;

/** Checks whether a line is the first of a panic in Go or Rust. A long stack trace may follow it. */
export function isPanic(line: string): boolean {
  return /^(panic: |fatal error: |thread '.*panicked at )/.test(line);
}

/** Keeps the last lines of an instance's stderr, and the first lines of its latest panic, for error messages. */
export function createLogTail(): Pick<Environment, 'onLog'> & { explain(cause: unknown): Error } {
  const last: string[] = [];
  /** The first lines of the panic that are no longer in `last`, and whether more lines follow before those. */
  let panic: string[] | undefined;
  let hasGap = false;

  function drop(line: string): void {
    if (isPanic(line)) [panic, hasGap] = [[], false];
    if (panic === undefined) return;
    if (panic.length < LOG_LINES) panic.push(line);
    else hasGap = true;
  }

  return {
    onLog(line) {
      const shown = line.length > LOG_LINE_LENGTH ? `${line.slice(0, LOG_LINE_LENGTH)}…` : line;
      if (last.push(shown) > LOG_LINES) drop(last.shift()!);
    },
    explain(cause) {
      const lines = [...(panic ?? []), ...(hasGap ? ['…'] : []), ...last];
      const tail = lines.map((line) => `\n  ${visibleLine(line)}`).join('');
      const log = tail === '' ? 'It wrote nothing to stderr.' : `Its last lines on stderr:${tail}`;
      return new NodeFailure(msg`${errorText(cause)}\n${log}`, { cause });
    },
  };
}
