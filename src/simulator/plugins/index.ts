/** Loads strategies and protocols from the folders and files that the user running this process has specified. */
import { parse } from 'node:path';
import { listFiles } from '../../base/plugins/files.ts';
import { checkPluginFile, loadPluginFile, openRegistry } from '../../base/plugins/index.ts';
import { createRegistry } from '../../base/plugins/registry.ts';
import { reportSkipped } from '../../base/plugins/skipped-files.ts';
import { STRATEGY } from '../../strategies/algorithms.ts';
import type { StrategyFinding } from '../../strategies/conformance/conformance.ts';
import { fileOfBuiltin, STRATEGY_FILE } from '../../strategies/files/strategy-files.ts';
import { createProtocols, PROTOCOL, type Protocols } from '../model/protocols/protocols.ts';
import type { NodeCode } from '../model/setup.ts';
import { createStrategies, type Strategies } from '../model/strategies.ts';
import type { ProtocolFinding } from './exchange-check.ts';
import type { TimedFinding } from './timed-check.ts';

/** Protocols as files, which may also be programs. The code for programs is loaded only when it is needed. */
export const PROTOCOL_FILE: typeof PROTOCOL = {
  ...PROTOCOL,
  fromWasm: async (bytes) => (await import('../programs/index.ts')).loadWasmProtocol(bytes),
  fromExecutable: async (file) =>
    (await import('../programs/index.ts')).loadExecutableProtocol(file),
};

/**
 * Finds the built-in protocols and those in these folders. Throws the errors of openRegistry.
 *
 * @param programs the paths of modules and executables. Pass an executable only from this process's command line
 */
export function openProtocols(
  directories: readonly string[] = [],
  programs: readonly string[] = [],
): Protocols {
  return createProtocols(openRegistry(PROTOCOL_FILE, directories, undefined, programs));
}

/** Finds the built-in strategies and those in these folders. Throws the errors of openRegistry. */
export function openStrategies(
  directories: readonly string[] = [],
  protocols?: Protocols,
): Strategies {
  return createStrategies(openRegistry(STRATEGY_FILE, directories, fileOfBuiltin), protocols);
}

/** The folders with custom code that the user running this process has specified. */
export interface CodeFolders {
  readonly strategies: readonly string[];
  readonly protocols: readonly string[];
  /** The paths of programs that the command line names. */
  readonly programs?: readonly string[];
}

/** Returns a notice for each file in these folders that seems meant as a strategy or a protocol, but is not loaded. */
export function reportSkippedCode({ strategies, protocols }: CodeFolders): string[] {
  return [
    ...reportSkipped(STRATEGY_FILE, listFiles(STRATEGY_FILE, strategies)),
    ...reportSkipped(PROTOCOL_FILE, listFiles(PROTOCOL_FILE, protocols)),
  ];
}

/**
 * Returns the protocol and strategy loaders for nodes that another process configures. That process can refer only to
 * code in these folders. It identifies the code by name and SHA-256, never by path.
 *
 * @throws GossipError `input` if a folder cannot be read, or the name of a file in it is not allowed
 */
export function openCode(folders: CodeFolders = { strategies: [], protocols: [] }): NodeCode {
  const protocols = openProtocols(folders.protocols, folders.programs);
  const strategies = openStrategies(folders.strategies, protocols);
  return {
    loadProtocol: async ({ name, sha256 }) => (await protocols.load(name, sha256)).protocol,
    loadStrategy: async ({ name, sha256 }) => (await strategies.load(name, sha256)).strategy,
  };
}

const builtin = openCode();

/**
 * Loads code in the worker threads of the process that planned a simulation. Functions cannot be sent to threads, so
 * each thread rereads the files that the plan loaded.
 */
export const codeFromFiles: NodeCode = {
  async loadProtocol(origin) {
    const { name, file, sha256 } = origin;
    if (file === null) return builtin.loadProtocol(origin);
    // Load through a registry, which assembles the complete protocol. The file may define only one part of a combined
    // protocol (`a+b`), or a membership protocol that needs flooding on top to spread items.
    const part = name.includes('+') ? parse(file).name : name;
    const source = { file, load: () => loadPluginFile(PROTOCOL_FILE, file, sha256) };
    const protocols = createProtocols(createRegistry(PROTOCOL, new Map([[part, source]])));
    return (await protocols.load(name)).protocol;
  },
  async loadStrategy(origin) {
    const { file, sha256 } = origin;
    if (file === null) return builtin.loadStrategy(origin);
    return (await loadPluginFile(STRATEGY, file, sha256)).code;
  },
};

/** The result of checking a strategy. */
export interface StrategyReport {
  /** The rules that it violates. */
  readonly findings: readonly StrategyFinding[];
  /** What does not keep it from running. */
  readonly warnings: readonly string[];
}

const WORKER = 'src/simulator/plugins/check.worker';

/**
 * Runs `checkStrategy` on the strategy in a file. Throws the same errors as `checkPluginFile`.
 *
 * @param limit the timeout in seconds (default: `CHECK_TIMEOUT_SECONDS`)
 */
export async function checkStrategyFile(file: string, limit?: number): Promise<StrategyReport> {
  const check = { noun: STRATEGY.noun, functions: 'weigh', module: WORKER, limit };
  const [report] = await checkPluginFile<StrategyReport>(file, check);
  return report;
}

/**
 * Runs `checkProtocol` or `checkTimedProtocol` on the protocol in a file. Throws the same errors as `checkPluginFile`.
 *
 * @param limit the timeout in seconds (default: `CHECK_TIMEOUT_SECONDS`)
 */
export function checkProtocolFile(
  file: string,
  limit?: number,
): Promise<readonly (ProtocolFinding | TimedFinding)[]> {
  return checkPluginFile(file, {
    noun: PROTOCOL.noun,
    functions: 'say, hear or a handler',
    module: WORKER,
    limit,
  });
}
