import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { extname, join } from 'node:path';
import { inputError, msg, setting } from '../../base/errors/index.ts';
import type { Plugin } from '../../base/plugins/registry.ts';
import type { ConfigMap } from '../api/index.ts';

/**
 * The kinds of custom code. Each value is also the name of the Simulation field that refers to the ConfigMap with that
 * kind of code.
 */
export type CodeField = 'strategies' | 'protocols';

/** Extensions of files with custom code and of the modules that they import. */
const EXTENSIONS = ['.ts', '.js', '.mjs', '.json'];
/** Valid keys of a ConfigMap. */
const KEY = /^[-._a-zA-Z0-9]{1,253}$/;
/** Maximum size of a ConfigMap, in bytes. */
export const MAX_CONFIG_MAP_BYTES = 2 ** 20;

/** The contents of the custom code files and the modules they import, by file name. */
export interface CodeFiles {
  readonly field: CodeField;
  readonly data: Readonly<Record<string, string>>;
  readonly hash: string;
}

/**
 * Reads the code files in the given directories, ignoring subdirectories. Throws GossipError `input` if a ConfigMap
 * cannot hold the files.
 */
export function readCodeFiles(field: CodeField, directories: readonly string[]): CodeFiles {
  const data: Record<string, string> = {};
  let bytes = 0;
  for (const directory of directories) {
    for (const name of readdirSync(directory).sort()) {
      const file = join(directory, name);
      if (!EXTENSIONS.includes(extname(name)) || !statSync(file).isFile()) continue;
      if (!KEY.test(name)) {
        throw inputError(
          `${file}: rename the file; on Kubernetes, code file names can contain only letters, digits, "-", "_" and "."`,
        );
      }
      if (Object.hasOwn(data, name)) {
        throw inputError(
          `${file}: rename the file; on Kubernetes, all ${field} are copied into one folder, and another file is already named ${name}`,
        );
      }
      data[name] = readFileSync(file, 'utf8');
      bytes += name.length + Buffer.byteLength(data[name]);
    }
  }
  if (bytes > MAX_CONFIG_MAP_BYTES) {
    throw inputError(
      `the ${field} in ${directories.join(' and ')} total ${bytes} bytes, but Kubernetes allows at most ${MAX_CONFIG_MAP_BYTES}: use a folder with only the required files`,
    );
  }
  const hash = createHash('sha256').update(JSON.stringify(Object.entries(data).sort()));
  return { field, data, hash: hash.digest('hex').slice(0, 8) };
}

/**
 * Throws GossipError `input` if custom code imports a file that its ConfigMap would not contain, which would make every
 * pod fail.
 */
export function rejectUnsentImports(
  field: CodeField,
  { file, imports = {} }: Pick<Plugin<unknown>, 'file' | 'imports'>,
): void {
  // Absolute paths are allowed, because the image may contain those files.
  const unsent = Object.keys(imports).find(
    (path) => !path.startsWith('/') && (path.includes('/') || !EXTENSIONS.includes(extname(path))),
  );
  if (unsent === undefined) return;
  throw inputError(
    msg`${setting(field)}: ${file} imports ${unsent}, which is not uploaded to Kubernetes. A file is uploaded only if it is in the same folder as the importing file and has one of the extensions ${EXTENSIONS.join(', ')}: move the imported code into such a file, and update the import`,
  );
}

/** Returns the name of the ConfigMap that holds a Simulation's custom code. */
export function configMapName(simulation: string, { field, hash }: CodeFiles): string {
  return `${simulation}-${field}-${hash}`;
}

/** Returns the ConfigMap that holds a Simulation's custom code. The ConfigMap is deleted with the Simulation. */
export function buildConfigMap(
  simulation: { readonly name: string; readonly namespace: string; readonly uid: string },
  files: CodeFiles,
): ConfigMap {
  const { name, namespace, uid } = simulation;
  return {
    metadata: {
      name: configMapName(name, files),
      namespace,
      ownerReferences: [{ apiVersion: 'gossip.io/v1', kind: 'Simulation', name, uid }],
    },
    data: { ...files.data },
  };
}
