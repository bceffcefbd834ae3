import type { CodeFolders } from '../../../simulation/plugins/index.ts';

/** The flags of all commands that load custom code. */
export const STRATEGIES_FLAG = [
  '--strategies <dir>',
  'load custom strategies from this folder (env: STRATEGY_DIR)',
] as const;
export const PROTOCOLS_FLAG = [
  '--protocols <dir>',
  'load custom protocols from this folder (env: PROTOCOL_DIR)',
] as const;

/** The parsed values of --strategies and --protocols. */
export interface CodeFlags {
  readonly strategies?: string;
  readonly protocols?: string;
}

/** Returns the folders with custom code, from the flags and from STRATEGY_DIR and PROTOCOL_DIR. */
export function codeFolders({ strategies, protocols }: CodeFlags): CodeFolders {
  return {
    strategies: nonEmpty(strategies, process.env.STRATEGY_DIR),
    protocols: nonEmpty(protocols, process.env.PROTOCOL_DIR),
  };
}

/**
 * Returns --strategies and --protocols as command-line arguments for a child process. STRATEGY_DIR and PROTOCOL_DIR are
 * not included, because the child inherits the environment.
 */
export function codeArguments({ strategies, protocols }: CodeFlags): string[] {
  return [
    ...(strategies === undefined ? [] : ['--strategies', strategies]),
    ...(protocols === undefined ? [] : ['--protocols', protocols]),
  ];
}

function nonEmpty(...directories: (string | undefined)[]): string[] {
  return directories.filter(
    (directory): directory is string => directory !== undefined && directory !== '',
  );
}
