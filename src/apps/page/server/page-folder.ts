import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { GossipError } from '../../../base/errors/index.ts';
import { ownFile } from '../../../base/runtime/index.ts';

const DIST = 'src/apps/page/web/dist/';
/** Imported by a variable, so that the bundle does not include it: the bundle contains the built page. */
const BUILDER = 'vite';

/**
 * Returns the folder of the page's files. In a checkout, it builds the page if necessary.
 *
 * @throws GossipError if the page cannot be built
 */
export function pageFolder(notice: (text: string) => void): Promise<URL> {
  return folderWith('index.html', 'src/apps/page/web/vite.config.ts', notice);
}

/**
 * Returns the same folder with the parts of an exported page: offline.js, offline.css and offline.licenses.md.
 *
 * @throws GossipError if they cannot be built
 */
export function offlineFolder(notice: (text: string) => void): Promise<URL> {
  return folderWith('offline.js', 'src/apps/page/web/offline/vite.config.ts', notice);
}

/**
 * Returns the same folder with the parts of the playground: playground.js, playground.css and playground.licenses.md.
 *
 * @throws GossipError if they cannot be built
 */
export function playgroundFolder(notice: (text: string) => void): Promise<URL> {
  return folderWith('playground.js', 'src/apps/page/web/playground/vite.config.ts', notice);
}

/** Returns the folder, and builds it with the configuration `sources` if `file` is missing. */
async function folderWith(
  file: string,
  sources: string,
  notice: (text: string) => void,
): Promise<URL> {
  const folder = ownFile(DIST);
  if (existsSync(new URL(file, folder))) return folder;
  const configFile = fileURLToPath(ownFile(sources));
  if (!existsSync(configFile)) {
    throw new GossipError(
      'failed',
      `the page is missing: ${fileURLToPath(new URL(file, folder))} does not exist`,
    );
  }
  notice('building the page, since it was not built yet (npm run page builds it again)');
  try {
    const { build } = (await import(BUILDER)) as typeof import('vite');
    await build({ configFile, logLevel: 'error' });
  } catch (cause) {
    throw new GossipError(
      'failed',
      `cannot build the page (${(cause as Error).message}): run npm run page`,
      { cause },
    );
  }
  return folder;
}
