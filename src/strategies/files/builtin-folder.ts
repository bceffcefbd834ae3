/** Finds the built-in strategies by their files. The generator of their list uses this, so it must not import that list. */
import { readdirSync } from 'node:fs';
import { resolveProgramFile } from '../../base/runtime/program-files.ts';
import { isBaseName } from '../name.ts';

/** The folder of the built-in strategies, relative to the root of the checkout. */
export const BUILTIN_FOLDER = 'src/strategies/builtin';

/**
 * Returns the names of the strategies in the folder, sorted. As in a user's folder, files whose names are not valid for
 * a strategy, such as tests, are ignored. Returns none in a bundle, and if Deno may not read the folder.
 */
export function findBuiltinNames(): string[] {
  if (!import.meta.url.endsWith('.ts')) return [];
  const folder = resolveProgramFile(BUILTIN_FOLDER);
  if (!mayRead(folder)) return [];
  return readdirSync(folder)
    .filter((file) => file.endsWith('.ts'))
    .map((file) => file.slice(0, -'.ts'.length))
    .filter(isBaseName)
    .sort();
}

interface DenoGlobal {
  readonly Deno?: { permissions: { querySync(permission: object): { state: string } } };
}

/** Asks instead of trying, because in a terminal Deno would stop and prompt for the permission. */
function mayRead(path: URL): boolean {
  const { Deno } = globalThis as DenoGlobal;
  if (Deno === undefined) return true;
  return Deno.permissions.querySync({ name: 'read', path }).state === 'granted';
}
