import { readdirSync, statSync } from 'node:fs';
import { registerHooks } from 'node:module';
import { extname, join, parse, resolve } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import type { z } from 'zod';
import { inputError } from '../errors/index.ts';
import { mustNotBlock } from '../runtime/signals.ts';
import { workInThread } from '../runtime/threads.ts';
import { toRecord } from '../schema/record.ts';
import { nearest } from '../text/index.ts';
import { type ExpectedCode, findMismatch, fingerprint, hideAbsolutePaths } from './hashes.ts';
import { checkSameFile, findProgramFiles } from './named-programs.ts';
import {
  type BuiltinCode,
  createRegistry,
  isIrreplaceable,
  isModuleFile,
  type Plugin,
  type PluginKind,
  type PluginSource,
  type Registry,
} from './registry.ts';
import { explainMissing, explainSkipped, SCRIPT_EXTENSIONS } from './skipped-files.ts';
import { PROVIDED_MODULE, readSources, type Sources } from './sources.ts';

/**
 * Opens the registry for a kind of plugin, including the custom code in `directories`. Opening executes no plugin file;
 * a file runs only when its plugin is loaded.
 *
 * `fileOfBuiltin` is described at `createRegistry`. This function throws the same errors as `listFiles`,
 * `findPluginFiles` and `findProgramFiles`.
 *
 * @param programs the paths of further plugins: WebAssembly modules, and executables, which run without a sandbox
 */
export function openRegistry<Code extends object>(
  kind: PluginKind<Code, BuiltinCode<Code>>,
  directories: readonly string[],
  fileOfBuiltin?: (name: string) => string,
  programs: readonly string[] = [],
): Registry<Plugin<Code>> {
  const custom = new Map<string, PluginSource<Code>>();
  const files = listFiles(kind, directories);
  const found = findPluginFiles(kind, files);
  const named = findProgramFiles(kind, programs, found);
  for (const [name, file] of [...found, ...named]) {
    const isExecutable = named.has(name) && !isModuleFile(file);
    custom.set(name, {
      file,
      async load(expected) {
        if (isModuleFile(file)) rejectSecondModule(name, file, directories);
        return loadPluginFile(kind, file, expected, isExecutable);
      },
    });
  }
  return createRegistry(kind, custom, fileOfBuiltin, (name) => explainMissing(kind, files, name));
}

/** Throws if a folder has another module of this name. Unused modules may share a name, because scripts may read them. */
function rejectSecondModule(name: string, file: string, directories: readonly string[]): void {
  for (const other of directories.map((directory) => resolve(directory, `${name}.wasm`)))
    if (isFile(other)) checkSameFile(file, other);
}

/**
 * Returns the plugin files among `files`, keyed and sorted by base name. No file is executed.
 *
 * A plugin file is a .ts, .js or .mjs file whose base name is a valid plugin name. Other files, such as `Shared.ts`,
 * `x.test.ts` and `x.d.ts`, are skipped rather than rejected, because plugins may import them. For a kind with
 * `fromWasm`, a .wasm file is a plugin too, unless a script or a built-in plugin has its name.
 *
 * @throws GossipError if the name of a file is already in use or reserved
 */
export function findPluginFiles(
  kind: PluginKind<unknown>,
  files: readonly string[],
): Map<string, string> {
  const { noun, builtin, isName, whyReserved, fromWasm } = kind;
  const scripts = new Map<string, string>();
  const modules = new Map<string, string>();
  for (const file of files) {
    const { name: base, ext } = parse(file);
    const isModule = isModuleFile(file) && fromWasm !== undefined && isName(base);
    if (isModule && !Object.hasOwn(builtin, base)) modules.set(base, file);
    if (!SCRIPT_EXTENSIONS.includes(ext)) continue;
    const reserved = whyReserved?.(base);
    if (reserved) throw inputError(`${file}: ${reserved}`);
    if (!isName(base)) continue;
    if (isIrreplaceable(kind, base)) {
      throw inputError(`${file}: ${base} is a built-in ${noun}; give the file another name`);
    }
    const other = scripts.get(base);
    if (other !== undefined) {
      throw inputError(
        `${file} and ${other} have the same base name, "${base}"; rename one of the files`,
      );
    }
    scripts.set(base, file);
  }
  return new Map([...new Map([...modules, ...scripts])].sort(([a], [b]) => (a < b ? -1 : 1)));
}

/**
 * Returns the absolute paths of all files directly in these plugin folders. A repeated folder is read once.
 *
 * @throws GossipError `input` if a folder cannot be read
 */
export function listFiles(kind: PluginKind<unknown>, directories: readonly string[]): string[] {
  return [...new Set(directories.map((path) => resolve(path)))].flatMap((directory) =>
    listDirectory(directory, kind)
      .map((entry) => join(directory, entry))
      .filter(isFile),
  );
}

function listDirectory(directory: string, kind: PluginKind<unknown>): string[] {
  const { noun } = kind;
  try {
    return readdirSync(directory).sort();
  } catch (cause) {
    const { code, message } = cause as NodeJS.ErrnoException;
    const { dir, name } = parse(directory);
    let problem = `cannot be read: ${message}`;
    if (code === 'ENOENT') problem = 'does not exist: check the path, or create the folder';
    if (isFile(directory))
      problem = `is a file: give its folder, ${dir}; ${explainSkipped(kind, directory) ?? `the ${noun} is then called ${name}`}`;
    throw inputError(`the ${noun} directory ${directory} ${problem}`, { cause });
  }
}

/** Checks whether a path is a file or a symbolic link to one. The files of a mounted ConfigMap are symbolic links. */
function isFile(file: string): boolean {
  try {
    return statSync(file).isFile();
  } catch {
    return false;
  }
}

/** Makes the URLs of isolated modules distinct. */
let isolatedLoads = 0;

/**
 * Loads and executes a plugin file (.ts, .js, .mjs or .wasm). A script's default export is returned unchanged, as `code`.
 *
 * @param expected the required version of the code. Code with any other version is not executed. By default, any
 * version is accepted
 * @param isExecutable whether to run the file as a process, whatever its extension
 * @throws GossipError `input` if the code has a different version, cannot be read or executed, or has an invalid
 * default export. For an invalid export, the message names the first invalid field
 */
export async function loadPluginFile<Code>(
  { noun, shape, isIsolated, fromWasm, fromExecutable }: PluginKind<Code, unknown>,
  file: string,
  expected?: ExpectedCode,
  isExecutable = false,
): Promise<Plugin<Code> & { readonly sha256: string }> {
  const sources = await readSources(file);
  const imports = [...sources.imports].map(([path, { sha256 }]) => [path, sha256] as const);
  const actual = {
    sha256: sources.entry.sha256,
    ...(imports.length > 0 && { imports: Object.fromEntries(imports) }),
  };
  const mismatch = expected === undefined ? null : findMismatch(actual, expected, noun);
  if (mismatch !== null) throw inputError(`${file} was not run: ${mismatch}`);
  const hashes = { ...hideAbsolutePaths(actual), sha256: actual.sha256 };
  const isModule = fromWasm !== undefined && isModuleFile(file);
  async function run(): Promise<Readonly<Record<string, unknown>>> {
    if (isExecutable) return { default: await fromExecutable!(file) };
    if (isModule) return { default: await fromWasm(sources.entry.bytes) };
    const version = fingerprint(hashes)!;
    if (mustNotBlock()) await tryImport(file, version);
    return importCode(sources, `${version}${isIsolated ? `_${++isolatedLoads}` : ''}`);
  }
  const module = await run().catch((cause) => {
    throw inputError(
      `${file} cannot be loaded: ${isModule || isExecutable ? cause.message : describeThrown(cause)}`,
      { cause },
    );
  });
  if (!('default' in module)) {
    throw inputError(
      `${file} has no default export: it must export a ${noun} using "export default { … }"; if it is shared code, begin its name with a capital letter`,
    );
  }
  const result = shape.safeParse(module.default);
  if (result.success)
    return { code: module.default as Code, file, ...hashes, ...(isExecutable && { isExecutable }) };
  const [issue] = result.error.issues;
  const place = issue.path.length === 0 ? 'its default export' : issue.path.join('.');
  const fields = Object.keys(toRecord(module.default));
  const similar = issue.path.length === 1 && !fields.includes(place) && nearest(place, fields);
  const hint = similar ? `; should ${similar} be called ${place}?` : '';
  throw inputError(`${file}: ${place} is invalid: ${getIssueMessage(issue)}${hint}`);
}

/** The versions of custom code whose import is known to end. */
const endingImports = new Set<string>();

/** Imports a file in a thread, where an endless loop keeps no signal waiting. The real import reports any error. */
async function tryImport(file: string, version: string): Promise<void> {
  if (endingImports.has(version)) return;
  const { signal } = new AbortController();
  await workInThread('src/base/plugins/trial.worker', file, signal).catch(() => {});
  endingImports.add(version);
}

/**
 * Describes an error that custom code has thrown. The result contains the error's message, and the line number if the
 * runtime reports it. For errors in TypeScript files, Node puts "file:line" on the first line of the stack trace.
 */
export function describeThrown(thrown: unknown): string {
  if (!(thrown instanceof Error)) return String(thrown);
  // Deno has the code in the message.
  const { code } = thrown as NodeJS.ErrnoException;
  if (`${thrown.message} ${code}`.includes('ERR_UNSUPPORTED_NODE_MODULES_TYPE_STRIPPING'))
    return 'TypeScript does not run under node_modules: copy the folder out of there, or compile its files to .js';
  const line = /^\S.*:(\d+)$/m.exec((thrown.stack ?? '').split('\n', 1)[0])?.[1];
  const message = stripVTControlCharacters(thrown.message);
  const named = message.includes('Error') ? message : `${thrown.name}: ${message}`;
  return line === undefined ? named : `${named} (line ${line})`;
}

/**
 * Returns the message to show for a zod issue. For an invalid key, the schema's own message is found in a nested issue.
 * For unknown fields, this function replaces zod's default message.
 */
function getIssueMessage(issue: z.core.$ZodIssue): string {
  if (issue.code === 'invalid_key') return issue.issues[0].message;
  if (issue.code === 'unrecognized_keys') return `it must not have ${issue.keys.join(', ')}`;
  return issue.message;
}

/**
 * Node's formats for ES modules, by the extensions whose format otherwise depends on the nearest package.json. Custom
 * code must also load in a project of the type "commonjs", which is what `npm init` creates.
 */
const ES_FORMATS: Readonly<Record<string, string>> = {
  '.js': 'module',
  '.ts': 'module-typescript',
};

/**
 * Imports custom code from the bytes that were read earlier, even if the files have changed since. Each version of the
 * code, including its imports, gets its own module instances. A long-lived process therefore never runs a cached older
 * version.
 *
 * Deno is handled differently in two ways. First, it reads the files from disk again. Second, module hooks are
 * registered only if the code has imports, because a registered hook keeps Deno from exiting if the module awaits
 * forever.
 *
 * @param version the fingerprint of the code, or any other word that is to have its own module instances
 */
export async function importCode(
  { entry, imports, needsProvided, esModules }: Sources,
  version: string,
): Promise<Readonly<Record<string, unknown>>> {
  const query = `?sha256=${version}`;
  const isDeno = 'Deno' in globalThis;
  if (isDeno && imports.size === 0 && !needsProvided) return import(entry.url + query);
  const code = new Map([entry, ...imports.values()].map(({ url, bytes }) => [url + query, bytes]));
  // `PROVIDED_MODULE` is an export of this package. It can be resolved from here because a package can import itself by
  // name.
  const provided = needsProvided && import.meta.resolve(PROVIDED_MODULE);
  const hooks = registerHooks({
    resolve(specifier, context, next) {
      if (provided && specifier === PROVIDED_MODULE) return { url: provided, shortCircuit: true };
      const resolved = next(specifier, context);
      const url = resolved.url + query;
      return code.has(context.parentURL ?? '') && code.has(url) ? { ...resolved, url } : resolved;
    },
    // Without a `load` hook, Deno rejects an unknown package before it calls the `resolve` hook.
    load:
      isDeno && !needsProvided
        ? undefined
        : (url, context, next) => {
            if (isDeno || !code.has(url)) return next(url, context);
            const path = url.slice(0, -query.length);
            const format = (esModules.has(path) && ES_FORMATS[extname(path)]) || context.format;
            return { ...next(url, { ...context, format }), source: code.get(url) };
          },
  });
  try {
    return await import(entry.url + query);
  } finally {
    hooks.deregister();
  }
}
