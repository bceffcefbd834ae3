/**
 * The registry of the strategies, protocols or measures that can be named: the built-in ones and the user's. Browsers
 * run this file; files.ts finds and loads custom code in folders.
 */
import type { z } from 'zod';
import { inputError, nearest } from '../errors/index.ts';
import type { CodeHashes, ExpectedCode } from './hashes.ts';

/** A kind of code that users can add. `Code` is what they write; the built-in ones may be of another type. */
export interface PluginKind<Code, Builtin = Code> {
  /** For messages: "strategy". */
  readonly noun: string;
  /** The built-in ones by name, in display order. */
  readonly builtin: Readonly<Record<string, Builtin>>;
  /** Built-in names that users' code may have had before they were added. Such code replaces the built-in one. */
  readonly replaceable?: readonly string[];
  /** Built-in names by other words that users may try for them, in lower case. Only error messages use these. */
  readonly meant?: ReadonlyMap<string, string>;
  /** Schema of a custom one. Its messages begin with "it must". */
  readonly shape: z.ZodType;
  /** Checks whether a custom one may have this name. Files with other names are ignored. */
  isName(name: string): boolean;
  /** What isName asks for, to follow "a strategy's name" in a message. */
  readonly nameRule: string;
  /** Returns why a file with this name is an error, although it was probably meant to be used; otherwise null. */
  whyReserved?(name: string): string | null;
}

/** Loaded code with its origin. */
export interface Plugin<Code> extends CodeHashes {
  readonly code: Code;
  /** Path of its file, or another name for messages. */
  readonly file: string;
}

/** What identifies a piece of code that nodes run. */
export interface CodeOrigin {
  readonly name: string;
  /** Path of a custom file on the machine that planned the simulation; null for built-in code. */
  readonly file: string | null;
  /** The fingerprint of that file and its imports; null for built-in code. */
  readonly sha256: string | null;
}

/** Custom code that may not have run yet. */
export interface PluginSource<Code> {
  readonly file: string;
  /** `wanted` is that of Registry.load. */
  load(wanted?: ExpectedCode): Promise<Plugin<Code>>;
}

/** What can be named of one kind. */
export interface Registry<Loaded> {
  /** Returns all names: the built-in ones, then the user's. */
  names(): string[];
  /** Checks whether the user's code has a name, without running it. */
  isCustom(name: string): boolean;
  /**
   * Returns the file of a name without running it.
   *
   * @throws GossipError `input` if the name does not exist
   */
  fileOf(name: string): string;
  /**
   * Loads the code of a name. Only files that existed when the registry was opened can be loaded, so a name never
   * becomes a path.
   *
   * @param wanted the expected version; another one is not run. Without it, any version is accepted
   * @throws GossipError `input` if the name does not exist, or its file has another hash or an invalid default export
   */
  load(name: string, wanted?: ExpectedCode): Promise<Loaded>;
}

/**
 * Creates the registry of the built-in code of a kind and this custom code.
 *
 * @param fileOfBuiltin returns Plugin.file of built-in code (default: its name)
 */
export function createRegistry<Code>(
  { noun, builtin, meant }: PluginKind<Code>,
  custom: ReadonlyMap<string, PluginSource<Code>> = new Map(),
  fileOfBuiltin = (name: string) => name,
): Registry<Plugin<Code>> {
  const names = [...new Set([...Object.keys(builtin), ...custom.keys()])];

  function fileOf(name: string): string {
    if (names.includes(name)) return custom.get(name)?.file ?? fileOfBuiltin(name);
    throw inputError(
      `unknown ${noun} ${JSON.stringify(name.slice(0, 100))}${suggestion(meant?.get(name.toLowerCase()) ?? name, names)} Available: ${names.join(', ')}`,
    );
  }

  return {
    names: () => [...names],
    isCustom: (name) => custom.has(name),
    fileOf,
    async load(name, wanted) {
      const file = fileOf(name);
      const source = custom.get(name);
      if (source !== undefined) return source.load(wanted);
      const sha256 = typeof wanted === 'string' ? wanted : wanted?.sha256;
      if (typeof sha256 === 'string') {
        throw inputError(
          `${name} is a built-in ${noun}, but a file with SHA-256 ${sha256} is expected`,
        );
      }
      return { code: builtin[name], file, sha256: null };
    },
  };
}

/** Replaces the SHA-256 of custom code that has no file. */
const NO_FILE = '';

/**
 * Creates a registry whose custom code is given as values.
 *
 * @param option the name of the option that holds them, for messages
 * @throws GossipError `input` if a name or a shape is invalid
 */
export function registryOfValues<Code>(
  kind: PluginKind<Code>,
  option: string,
  values: Iterable<readonly [name: string, code: Code]>,
): Registry<Plugin<Code>> {
  const custom = new Map<string, PluginSource<Code>>();
  for (const [name, code] of values) {
    const file = `${option}.${name}`;
    if (Object.hasOwn(kind.builtin, name) && !kind.replaceable?.includes(name)) {
      throw inputError(`${file}: ${name} is a built-in ${kind.noun}; give yours another name`);
    }
    if (!kind.isName(name)) throw inputError(`${file}: a ${kind.noun}'s name ${kind.nameRule}`);
    const { error } = kind.shape.safeParse(code);
    if (error !== undefined) {
      const { path, message } = error.issues[0];
      throw inputError(`${[file, ...path].join('.')}: ${message}`);
    }
    custom.set(name, { file, load: async () => ({ code, file, sha256: NO_FILE }) });
  }
  return createRegistry(kind, custom);
}

/** Returns the end of a sentence about an unknown name: the nearest known one, or only a period. */
export function suggestion(name: string, names: readonly string[]): string {
  const near = nearest(name, names);
  return near === null ? '.' : `; did you mean ${near}?`;
}
