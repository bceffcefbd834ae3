/**
 * The registry that resolves the names of strategies, protocols or measures, both built-in and custom. This file also
 * runs in browsers; files.ts finds and loads custom code on disk.
 */
import type { z } from 'zod';
import { inputError } from '../errors/index.ts';
import { nearest } from '../text/index.ts';
import type { CodeHashes, ExpectedCode } from './hashes.ts';

/**
 * A kind of plugin that users can add. `Code` is the type that users write; built-in plugins may have a different type,
 * `Builtin`.
 */
export interface PluginKind<Code, Builtin = Code> {
  /** What a plugin of this kind is called in messages, such as "strategy". */
  readonly noun: string;
  /** The built-in plugins by name, in display order. */
  readonly builtin: Readonly<Record<string, Builtin>>;
  /**
   * The built-in names that a custom plugin may take over, because users may have had plugins with these names before
   * the built-in plugins were added.
   */
  readonly replaceable?: readonly string[];
  /**
   * Whether a built-in plugin gives way to a custom one. The registry then has the names that it would have without the
   * built-in plugin, and loads it only for a caller that expects built-in code, such as for stored results.
   */
  givesWay?(builtin: string, custom: string): boolean;
  /**
   * Maps lowercase names that users may try by mistake to what they probably meant. Used only for
   * suggestions in error messages.
   */
  readonly meant?: ReadonlyMap<string, string>;
  /** Maps lowercase names that are deliberately not built in to the reason and an alternative. */
  readonly unsupported?: ReadonlyMap<string, string>;
  /** Whether each load runs the files of a custom plugin again, so that it shares no module state with another. */
  readonly isIsolated?: boolean;
  /** The schema of a custom plugin. Its error messages begin with "it must". */
  readonly shape: z.ZodType;
  /** Creates a plugin from a WebAssembly module. If this is absent, .wasm files are not plugins of this kind. */
  fromWasm?(bytes: Uint8Array): Promise<unknown>;
  /** Creates a plugin from the absolute path of an executable. Only a file that the user has named can be one. */
  fromExecutable?(file: string): Promise<unknown>;
  /** Checks whether a name is valid for a custom plugin. Files with invalid names are ignored. */
  isName(name: string): boolean;
  /**
   * Describes the rule that `isName` enforces. Error messages append this text to a subject such as "a strategy's
   * name", so it starts with a verb.
   */
  readonly nameRule: string;
  /**
   * Returns an error message if the name is reserved, otherwise null. A file with such a name was probably meant as a
   * plugin, so it is rejected rather than ignored.
   */
  whyReserved?(name: string): string | null;
}

/** A built-in plugin, or a function that loads it when it is needed. */
export type BuiltinCode<Code> = Code | (() => Promise<Code>);

/** The loaded code of a plugin, together with its file and hashes. */
export interface Plugin<Code> extends CodeHashes {
  readonly code: Code;
  /** The path of the plugin's file or, if it has none, a name for use in messages. */
  readonly file: string;
  /** Present if the file runs as a process. Such code follows the real clock, so it cannot be simulated. */
  readonly isExecutable?: true;
}

/** Identifies a piece of code that nodes run. */
export interface CodeOrigin {
  readonly name: string;
  /** The path of the custom code's file on the machine that planned the simulation. Null for built-in code. */
  readonly file: string | null;
  /** The fingerprint of the custom code's file and its imports. Null for built-in code. */
  readonly sha256: string | null;
}

/** Checks whether a path names a WebAssembly module. Any other program is an executable. */
export function isModuleFile(path: string): boolean {
  return path.endsWith('.wasm');
}

/** Whether a name belongs to a built-in plugin that no custom plugin may replace. */
export function isIrreplaceable(kind: PluginKind<unknown>, name: string): boolean {
  return Object.hasOwn(kind.builtin, name) && !kind.replaceable?.includes(name);
}

/** Custom code that may not have been loaded yet. */
export interface PluginSource<Code> {
  readonly file: string;
  /** Loads the code. See `Registry.load` for `expected`. */
  load(expected?: ExpectedCode): Promise<Plugin<Code>>;
}

/** The plugins of one kind, looked up by name. */
export interface Registry<Loaded> {
  /** Returns all names: built-in names first, then custom names. */
  names(): string[];
  /** Checks whether a name refers to custom code, without executing the code. */
  isCustom(name: string): boolean;
  /** Says why the file that an unknown name refers to is not loaded. Returns null if there is no such file. */
  explainMissing?(name: string): string | null;
  /**
   * Returns the file of the named plugin, without executing it.
   *
   * @throws GossipError `input` if the name does not exist
   */
  fileOf(name: string): string;
  /**
   * Loads the named plugin. Only files that existed when the registry was opened can be loaded, so a name is never
   * interpreted as a path.
   *
   * @param expected the expected version; any other version is not executed. If omitted, any version is accepted
   * @throws GossipError `input` if the name does not exist, or its file has a different hash or an invalid default
   * export
   */
  load(name: string, expected?: ExpectedCode): Promise<Loaded>;
}

/**
 * Creates a registry with the built-in plugins of a kind and the given custom plugins.
 *
 * @param fileOfBuiltin returns the `Plugin.file` of a built-in plugin. Defaults to the plugin's name
 * @param explainMissing see `Registry`
 */
export function createRegistry<Code extends object>(
  { noun, builtin, givesWay, meant, unsupported }: PluginKind<Code, BuiltinCode<Code>>,
  custom: ReadonlyMap<string, PluginSource<Code>> = new Map(),
  fileOfBuiltin = (name: string) => name,
  explainMissing?: Registry<unknown>['explainMissing'],
): Registry<Plugin<Code>> {
  const customNames = [...custom.keys()];
  const isHidden = (name: string) =>
    Object.hasOwn(builtin, name) && customNames.some((other) => givesWay?.(name, other));
  const listed = Object.keys(builtin).filter((name) => !isHidden(name));
  const names = [...new Set([...listed, ...customNames])];

  async function loadBuiltin(name: string): Promise<Plugin<Code>> {
    const code = builtin[name];
    const file = fileOfBuiltin(name);
    return { code: typeof code === 'function' ? await code() : code, file, sha256: null };
  }

  function rejectUnknown(name: string): void {
    if (names.includes(name)) return;
    const reason = unsupported?.get(name.toLowerCase());
    if (reason !== undefined) throw inputError(`the ${noun} ${name} is not supported: ${reason}`);
    const unknown = `unknown ${noun} ${JSON.stringify(name.slice(0, 100))}`;
    const why = explainMissing?.(name);
    if (why) throw inputError(`${unknown}: ${why}`);
    const hint = meant?.get(name.toLowerCase());
    throw inputError(
      `${unknown}${hint ? `; did you mean ${hint}?` : suggestion(name, names)} Available: ${names.join(', ')}`,
    );
  }

  return {
    names: () => [...names],
    isCustom: (name) => custom.has(name),
    explainMissing,
    fileOf(name) {
      rejectUnknown(name);
      return custom.get(name)?.file ?? fileOfBuiltin(name);
    },
    async load(name, expected) {
      if (expected === null && isHidden(name)) return loadBuiltin(name);
      rejectUnknown(name);
      const source = custom.get(name);
      if (source !== undefined) return source.load(expected);
      const sha256 = typeof expected === 'string' ? expected : expected?.sha256;
      if (typeof sha256 === 'string') {
        throw inputError(
          `${name} is a built-in ${noun}, but a custom file with SHA-256 ${sha256} is expected`,
        );
      }
      return loadBuiltin(name);
    },
  };
}

/** The placeholder for the SHA-256 of custom code that has no file. */
const NO_FILE = '';

/**
 * Creates a registry whose custom plugins are passed as objects rather than files.
 *
 * @param option the name of the option that holds the plugins, for messages
 * @throws GossipError `input` if a name or a shape is invalid
 */
export function registryOfValues<Code extends object>(
  kind: PluginKind<Code>,
  option: string,
  values: Iterable<readonly [name: string, code: Code]>,
): Registry<Plugin<Code>> {
  const custom = new Map<string, PluginSource<Code>>();
  for (const [name, code] of values) {
    const file = `${option}.${name}`;
    if (isIrreplaceable(kind, name)) {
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

/**
 * Returns the end of an error message about an unknown name: a "did you mean" suggestion if a known name is similar,
 * otherwise just a period.
 */
export function suggestion(name: string, names: readonly string[]): string {
  const near = nearest(name, names);
  return near === null ? '.' : `; did you mean ${near}?`;
}
