import { extname } from 'node:path';

/**
 * Returns the URL of one of the program's own files that is opened, not imported. Files have the same relative paths in
 * the bundle (`npm run build`) and in a checkout.
 *
 * @param path relative to the folder of the checkout
 */
export function ownFile(path: string): URL {
  return new URL(`../../../${path}`, import.meta.url);
}

/**
 * Returns the URL of one of the program's own modules, for example for a thread. Modules are TypeScript in a checkout
 * and JavaScript in the bundle.
 *
 * @param path relative to the folder of the checkout, without the file name ending
 */
export function ownModule(path: string): URL {
  return ownFile(path + extname(import.meta.url));
}
