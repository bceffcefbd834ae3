import type { NodeCode } from '../../model/node/code.ts';
import { loadProtocolFile, openProtocols } from './protocols/index.ts';
import { loadStrategyFile, openStrategies } from './strategies/index.ts';

/** Folders with custom code that the owner of this process has named. */
export interface CodeFolders {
  readonly strategies: readonly string[];
  readonly protocols: readonly string[];
}

/**
 * Opens the code for nodes that another process configures. A request can only name code in these folders by its name
 * and SHA-256, never a path.
 *
 * @throws GossipError `input` if a folder cannot be read, or the name of a file in it is not allowed
 */
export function openCode(folders: CodeFolders = { strategies: [], protocols: [] }): NodeCode {
  const protocols = openProtocols(folders.protocols);
  const strategies = openStrategies(folders.strategies, protocols);
  return {
    loadProtocol: async ({ name, sha256 }) => (await protocols.load(name, sha256)).protocol,
    loadStrategy: async ({ name, sha256 }) => (await strategies.load(name, sha256)).strategy,
  };
}

const builtin = openCode();

/**
 * The code for other threads of the process that planned a simulation. It is read again from the files that the plan has
 * loaded, because functions cannot be sent to threads.
 */
export const codeOfFiles: NodeCode = {
  async loadProtocol(origin) {
    const { file, sha256 } = origin;
    if (file === null) return builtin.loadProtocol(origin);
    return (await loadProtocolFile(file, sha256)).protocol;
  },
  async loadStrategy(origin) {
    const { file, sha256 } = origin;
    if (file === null) return builtin.loadStrategy(origin);
    return (await loadStrategyFile(file, sha256)).strategy;
  },
};
