import { extname, relative } from 'node:path';
import { fileURLToPath } from 'node:url';

/**
 * Returns the URL of a file that ships with the program and is read rather than imported. Such files have the same
 * relative paths in the bundle (`npm run build`) and in a checkout.
 *
 * @param path relative to the root of the checkout
 */
export function resolveProgramFile(path: string): URL {
  return new URL(`../../../${path}`, import.meta.url);
}

/**
 * Returns the URL of one of the program's modules, for example to start a worker thread. Modules are TypeScript in a
 * checkout and JavaScript in the bundle.
 *
 * @param path relative to the root of the checkout, without the file extension
 */
export function resolveProgramModule(path: string): URL {
  return resolveProgramFile(path + extname(import.meta.url));
}

/**
 * Returns the path at which a user finds a file that ships with the program, such as a page of the manual. It is relative
 * if the file is below the current folder.
 *
 * @param path relative to the root of the checkout
 */
export function locateProgramFile(path: string): string {
  const absolute = fileURLToPath(resolveProgramFile(path));
  const fromHere = relative('.', absolute);
  return fromHere === '' || fromHere.startsWith('..') ? absolute : fromHere;
}
