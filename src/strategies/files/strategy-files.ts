import { fileURLToPath } from 'node:url';
import { loadPluginFile, openRegistry } from '../../base/plugins/files.ts';
import type { BuiltinCode, PluginKind } from '../../base/plugins/registry.ts';
import { resolveProgramModule } from '../../base/runtime/program-files.ts';
import { type Algorithms, createAlgorithms, STRATEGY } from '../algorithms.ts';
import type { Strategy } from '../strategy.ts';
import { BUILTIN_FOLDER, findBuiltinNames } from './builtin-folder.ts';

/** Returns the path of a built-in strategy. */
export function fileOfBuiltin(name: string): string {
  return fileURLToPath(resolveProgramModule(`${BUILTIN_FOLDER}/${name}`));
}

const unlisted = findBuiltinNames().filter((name) => !Object.hasOwn(STRATEGY.builtin, name));
const loaders = unlisted.map((name) => [
  name,
  async () => (await loadPluginFile(STRATEGY, fileOfBuiltin(name))).code,
]);

/**
 * Strategies as files. A file in the built-in folder that the generated list still lacks is built in too, so its
 * simulations have the same ids before and after `npm run generate`.
 */
export const STRATEGY_FILE: PluginKind<Strategy, BuiltinCode<Strategy>> = {
  ...STRATEGY,
  builtin: { ...STRATEGY.builtin, ...Object.fromEntries(loaders) },
  replaceable: [...STRATEGY.replaceable!, ...unlisted],
};

/** Finds the built-in strategies and those in these folders. Each load of a custom one has its own module state. */
export function openIsolatedStrategies(directories: readonly string[]): Algorithms {
  const kind = { ...STRATEGY_FILE, isIsolated: true };
  return createAlgorithms(openRegistry(kind, directories, fileOfBuiltin));
}
