/** Lets the user name a protocol by the path of its program. Specs and results contain only the file's base name. */
import { existsSync } from 'node:fs';
import { parse } from 'node:path';
import type { Command } from 'commander';
import { inputError } from '../../../base/errors/index.ts';
import { PROGRAMS_FLAG } from './code-folders.ts';

/** A protocol's name has no dots or slashes. */
const PATH = /[./\\]/;

/**
 * Replaces the paths in a protocol, such as `gossipsub+./memberlist.wasm`, with their base names.
 *
 * @param locate resolves a path as the user wrote it
 * @returns the protocol's name, and the resolved paths
 */
export function splitProgramPaths(
  protocol: string,
  locate = (path: string) => path,
): { name: string; paths: string[] } {
  // A "+" joins two protocols, unless it is part of the path of an existing file.
  const [, upper, path, lower] = /^(?:([\w-]+)\+)?(.*?)(?:\+([\w-]+))?$/s.exec(protocol)!;
  const parts =
    PATH.test(path) && existsSync(locate(path))
      ? [upper, path, lower].filter((part) => part !== undefined)
      : protocol.split('+');
  return {
    name: parts.map((part) => (PATH.test(part) ? parse(part).name : part)).join('+'),
    paths: parts.filter((part) => PATH.test(part)).map(locate),
  };
}

/**
 * Adds --programs, and makes `--protocol ./mine.wasm` short for `--programs ./mine.wasm --protocol mine`. The command's
 * action sees only the long form.
 */
export function programOptions(command: Command): Command {
  return command.option(...PROGRAMS_FLAG).hook('preAction', () => {
    const { protocol, baseline, programs = [] } = command.opts();
    const set = (flag: string, value: unknown) =>
      command.setOptionValueWithSource(flag, value, 'cli');
    // Other baselines may contain dots, in the value of a parameter.
    if (/[/\\]|\.wasm\b/.test(baseline ?? '') || [protocol ?? []].flat().includes(baseline))
      set('baseline', splitProgramPaths(baseline).name);
    const given = [protocol ?? []].flat().map((value: string) => splitProgramPaths(value));
    const paths = given.flatMap((split) => split.paths);
    if (paths.length === 0) return;
    const names = given.map(({ name }) => name);
    const repeated = names.find((name, index) => names.indexOf(name) < index);
    if (repeated !== undefined) {
      const values = protocol.filter((_: string, index: number) => names[index] === repeated);
      throw inputError(
        `--protocol: ${values.join(' and ')} have the same name, "${repeated}", because a program is named after its file: rename a file, or list it once`,
      );
    }
    set('protocol', Array.isArray(protocol) ? names : names[0]);
    // Not marked as given on the command line, so that errors name only flags that the user has written.
    command.setOptionValueWithSource('programs', [...new Set([...programs, ...paths])], 'implied');
  });
}
