/** Explains why a file in a plugin folder is not a plugin, and which name would make it one. Runs no file. */
import { existsSync } from 'node:fs';
import { join, parse } from 'node:path';
import { isIrreplaceable, isModuleFile, type PluginKind } from './registry.ts';

/** The extensions of scripts that are plugins. */
export const SCRIPT_EXTENSIONS = ['.ts', '.js', '.mjs'];
const ANY_SCRIPT = /^\.[cm]?[jt]sx?$/;
/** Matches the base names of shared code, tests, declarations and settings, which are skipped on purpose. */
const NOT_MEANT = /^[A-Z_.]|\.(test|spec|bench|fixture|worker|config|d)$/;

/** Returns why a folder would not offer this file as a plugin, and how to rename it. Returns null if it would. */
export function explainSkipped(kind: PluginKind<unknown>, file: string): string | null {
  const { name, ext } = parse(file);
  const isLoadable = SCRIPT_EXTENSIONS.includes(ext) || (isModuleFile(file) && kind.fromWasm);
  if (isLoadable && (isIrreplaceable(kind, name) || kind.whyReserved?.(name)))
    return `${file} is refused, because its name is reserved: rename it to ${suggestName(kind, file)}${ext}`;
  if (isLoadable && kind.isName(name)) return null;
  const rule = isLoadable
    ? `a ${kind.noun}'s name ${kind.nameRule}`
    : `a ${kind.noun} is an ES module that ends in ${SCRIPT_EXTENSIONS.join(', ')}`;
  if (!isLoadable && !ANY_SCRIPT.test(ext)) return `${file} is not loaded, because ${rule}`;
  const ending = isLoadable ? ext : ext.includes('t') ? '.ts' : '.js';
  return `${file} is not loaded, because ${rule}: rename it to ${suggestName(kind, file)}${ending}`;
}

function suggestName(kind: PluginKind<unknown>, file: string): string {
  const { dir, name } = parse(file);
  const plain = name
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .replace(/(?<=[a-z0-9])(?=[A-Z])|[^A-Za-z0-9]+/g, '_')
    .replace(/^_|_$/g, '')
    .toLowerCase();
  // On macOS and Windows, a name in another case finds the file itself.
  const isTaken = (base: string) =>
    base !== name.toLowerCase() &&
    SCRIPT_EXTENSIONS.some((ext) => existsSync(join(dir, base + ext)));
  const isFree = (base: string) =>
    kind.isName(base) &&
    !kind.whyReserved?.(base) &&
    !Object.hasOwn(kind.builtin, base) &&
    !isTaken(base);
  return [plain, `my_${plain}`, `${plain}_${kind.noun}`].find(isFree) ?? `my_${kind.noun}`;
}

/** Returns a notice for each of these files that is skipped, although it seems meant as a plugin. */
export function reportSkipped(kind: PluginKind<unknown>, files: readonly string[]): string[] {
  return files.flatMap((file) => {
    const { name, ext } = parse(file);
    const why = ANY_SCRIPT.test(ext) && !NOT_MEANT.test(name) && explainSkipped(kind, file);
    return why ? `${why}; if it is shared code, begin its name with a capital letter` : [];
  });
}

/** Explains the skipped file among these that an unknown name refers to. Returns null if there is none. */
export function explainMissing(
  kind: PluginKind<unknown>,
  files: readonly string[],
  name: string,
): string | null {
  const fold = (text: string) => text.toLowerCase().replace(/[-_. ]/g, '');
  const file = files.find((candidate) => fold(parse(candidate).name) === fold(name));
  return file === undefined ? null : explainSkipped(kind, file);
}
