import { readdirSync, statSync } from 'node:fs';
import { join, parse, resolve } from 'node:path';
import { inputError } from '../errors/index.ts';

/** Options for finding files with custom code. */
export interface CodeFilesOptions {
  /** What the files contain, for messages: "strategy". */
  readonly kind: string;
  /** Names of built-in ones, which files cannot have. */
  readonly taken: readonly string[];
  /** Checks whether a name is valid. May throw GossipError, which should name the file. */
  readonly isName: (name: string, file: string) => boolean;
}

/**
 * Returns the files with code directly in these directories, by base name, ordered by name. Only .ts, .js and .mjs
 * files with a valid name count. Others, such as `Shared.ts`, `x.test.ts` and `x.d.ts`, are ignored, since they may be
 * imported by these files. Duplicate directories count once. No file is run.
 *
 * @throws GossipError if a directory cannot be read, or if the name of a file is taken; also the errors of isName
 */
export function findCodeFiles(
  directories: readonly string[],
  { kind, taken, isName }: CodeFilesOptions,
): Map<string, string> {
  const files = new Map<string, string>();
  for (const directory of new Set(directories.map((path) => resolve(path)))) {
    for (const entry of entriesOf(directory, kind)) {
      const { name: base, ext } = parse(entry);
      const file = join(directory, entry);
      if (!['.ts', '.js', '.mjs'].includes(ext) || !isFile(file)) continue;
      if (!isName(base, file)) continue;
      if (taken.includes(base)) {
        throw inputError(`${file}: ${base} is a built-in ${kind}; give the file another name`);
      }
      const other = files.get(base);
      if (other !== undefined) {
        throw inputError(`${file} and ${other} are both called ${base}; rename one of them`);
      }
      files.set(base, file);
    }
  }
  return new Map([...files].sort(([a], [b]) => (a < b ? -1 : 1)));
}

function entriesOf(directory: string, kind: string): string[] {
  try {
    return readdirSync(directory).sort();
  } catch (cause) {
    throw inputError(
      `the ${kind} directory ${directory} cannot be read: ${(cause as Error).message}`,
      { cause },
    );
  }
}

/** Checks whether a path is a file or a link to one, since files of a mounted ConfigMap are links. */
function isFile(file: string): boolean {
  try {
    return statSync(file).isFile();
  } catch {
    return false;
  }
}
