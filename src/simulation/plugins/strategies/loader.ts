import { fileURLToPath } from 'node:url';
import { inputError } from '../../../base/errors/index.ts';
import { findCodeFiles } from '../../../base/plugins/index.ts';
import { ownModule } from '../../../base/runtime/index.ts';
import { builtinProtocols, type Protocols } from '../../../model/protocols/index.ts';
import {
  BUILTIN,
  createStrategies,
  type Strategies,
  type StrategyOrigin,
} from '../../../model/strategies/algorithms.ts';
import { isBaseName } from '../../../model/strategies/name.ts';
import { loadStrategyFile } from './file.ts';

/**
 * Finds the available strategies. A file's code runs only when the strategy is loaded.
 *
 * @param directories folders with custom strategy files (.ts, .js, .mjs); subfolders are not searched
 * @param protocols what nodes can tell each other
 * @throws GossipError if a folder cannot be read, or the name of a file in it is not allowed
 */
export function openStrategies(
  directories: readonly string[] = [],
  protocols: Protocols = builtinProtocols,
): Strategies {
  const userFiles = findCodeFiles(directories, { kind: 'strategy', taken: BUILTIN, isName });
  const origins = new Map<string, StrategyOrigin>();
  for (const base of BUILTIN) {
    origins.set(base, {
      file: fileURLToPath(ownModule(`src/model/strategies/builtin/${base}`)),
      load: async () => ({
        strategy: (await import(`../../../model/strategies/builtin/${base}.ts`)).default,
        sha256: null,
      }),
    });
  }
  for (const [base, file] of userFiles) {
    origins.set(base, { file, load: (wanted) => loadStrategyFile(file, wanted) });
  }
  return createStrategies(origins, protocols);
}

/**
 * Decides by its name whether a file is a strategy.
 *
 * @throws GossipError if the name is reserved
 */
function isName(base: string, file: string): boolean {
  if (/^[a-z][a-z0-9_]*_(memory|complex)$/.test(base)) {
    throw inputError(
      `${file}: a strategy's name cannot end in _memory or _complex. Every strategy also exists with memory, so remove the suffix`,
    );
  }
  return isBaseName(base);
}
