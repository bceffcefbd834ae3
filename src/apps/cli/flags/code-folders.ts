import { existsSync } from 'node:fs';
import { shellWord } from '../../../base/text/index.ts';
import type { CodeFolders } from '../../../simulator/plugins/index.ts';
import { listFlag } from './flags.ts';

/** The flags of all commands that load custom code. */
export const STRATEGIES_FLAG = [
  '--strategies <dir>',
  'load custom strategies from this folder (env: STRATEGY_DIR)',
] as const;
export const PROTOCOLS_FLAG = [
  '--protocols <dir>',
  'load custom protocols from this folder (env: PROTOCOL_DIR)',
] as const;
export const PROGRAMS_FLAG = [
  '--programs <file,…>',
  'allow these programs (.wasm modules or executables) as protocols, each named after its file; not needed if --protocol gives the path',
  // A comma separates two paths, unless it is part of the path of an existing file.
  (text: string, before: readonly string[] = []) =>
    existsSync(text) ? [...before, text] : listFlag(text, before),
] as const;

const VARIABLES = { strategies: 'STRATEGY_DIR', protocols: 'PROTOCOL_DIR' } as const;

/** The parsed values of --strategies, --protocols and --programs. */
export interface CodeFlags {
  readonly strategies?: string;
  readonly protocols?: string;
  readonly programs?: readonly string[];
}

/** Returns the folders with custom code, from the flags and from STRATEGY_DIR and PROTOCOL_DIR. */
export function codeFolders({ strategies, protocols, programs }: CodeFlags): CodeFolders {
  return {
    strategies: nonEmpty(strategies, process.env[VARIABLES.strategies]),
    protocols: nonEmpty(protocols, process.env[VARIABLES.protocols]),
    ...(programs && { programs }),
  };
}

/** The custom code of the variables, for a printed command. The user may have set them for one command only. */
interface CodeOfVariables {
  /** The folders whose flags are free. */
  readonly flags: Pick<CodeFlags, keyof typeof VARIABLES>;
  /** The start of a shell command that sets the others, because a flag takes one folder. */
  readonly prefix: string;
}

/** Returns what a printed command needs, besides these flags, to find the same custom code. */
export function readCodeVariables(
  given: CodeFlags,
  show = (folder: string): string => folder,
): CodeOfVariables {
  const flags: Record<string, string> = {};
  let prefix = '';
  for (const kind of ['strategies', 'protocols'] as const) {
    const folder = process.env[VARIABLES[kind]];
    if (!folder || folder === given[kind]) continue;
    if (given[kind] === undefined) flags[kind] = folder;
    // The shells of Windows lack this syntax, and keep their variables.
    else if (process.platform !== 'win32')
      prefix += `${VARIABLES[kind]}=${shellWord(show(folder))} `;
  }
  return { flags, prefix };
}

/**
 * Returns the flags for custom code as command-line arguments for a child process. STRATEGY_DIR and PROTOCOL_DIR are
 * not included, because the child inherits the environment.
 */
export function codeArguments({ strategies, protocols, programs = [] }: CodeFlags): string[] {
  return [
    ...(strategies === undefined ? [] : ['--strategies', strategies]),
    ...(protocols === undefined ? [] : ['--protocols', protocols]),
    ...programs.flatMap((path) => ['--programs', path]),
  ];
}

function nonEmpty(...directories: (string | undefined)[]): string[] {
  return [...new Set(directories)].filter(
    (directory): directory is string => directory !== undefined && directory !== '',
  );
}
