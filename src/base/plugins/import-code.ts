import { registerHooks } from 'node:module';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

/**
 * Imports a module from its code, even if the file has changed since it was read. Its own imports are resolved from the
 * file as usual. Each version of the code is a separate module.
 *
 * On Deno, the file is read again. With a hook, a program would never exit if its module awaits forever.
 *
 * @param sha256 the SHA-256 of the code
 */
export async function importCode(
  file: string,
  code: Uint8Array,
  sha256: string,
): Promise<Readonly<Record<string, unknown>>> {
  const url = `${pathToFileURL(resolve(file)).href}?sha256=${sha256}`;
  if ('Deno' in globalThis) return import(url);
  const hooks = registerHooks({
    load(wanted, context, next) {
      const loaded = next(wanted, context);
      return wanted === url ? { ...loaded, source: code } : loaded;
    },
  });
  try {
    return await import(url);
  } finally {
    hooks.deregister();
  }
}
