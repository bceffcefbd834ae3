import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { GossipError } from '../../../base/errors/index.ts';
import { resolveProgramFile } from '../../../base/runtime/index.ts';

const DIST = 'src/apps/web-ui/web/dist/';
/**
 * The module name is stored in a variable so that the bundler does not include Vite. The bundled program does not need
 * Vite, because it ships with the web UI already built.
 */
const BUILDER = 'vite';

/**
 * Returns the folder with the web UI's static files. In a source checkout, builds the web UI first if necessary.
 *
 * @throws GossipError if the web UI cannot be built
 */
export function pageFolder(notice: (text: string) => void): Promise<URL> {
  return ensureBuilt('index.html', 'src/apps/web-ui/web/vite.config.ts', notice);
}

/**
 * Returns the web UI's folder, after ensuring that it has the files for exported pages: offline.js, offline.css and
 * offline.licenses.md.
 *
 * @throws GossipError if these files cannot be built
 */
export function offlineFolder(notice: (text: string) => void): Promise<URL> {
  return ensureBuilt('offline.js', 'src/apps/web-ui/web/offline/vite.config.ts', notice);
}

/**
 * Returns the web UI's folder, after ensuring that it has the playground's files: playground.js, playground.css and
 * playground.licenses.md.
 *
 * @throws GossipError if these files cannot be built
 */
export function playgroundFolder(notice: (text: string) => void): Promise<URL> {
  return ensureBuilt('playground.js', 'src/apps/web-ui/web/playground/vite.config.ts', notice);
}

/**
 * Returns the build output folder. If the folder does not contain `file`, first runs Vite. `sources` is the Vite
 * configuration file.
 */
async function ensureBuilt(
  file: string,
  sources: string,
  notice: (text: string) => void,
): Promise<URL> {
  const folder = resolveProgramFile(DIST);
  if (existsSync(new URL(file, folder))) return folder;
  const configFile = fileURLToPath(resolveProgramFile(sources));
  if (!existsSync(configFile)) {
    throw new GossipError(
      'failed',
      `the web UI is missing: ${fileURLToPath(new URL(file, folder))} does not exist`,
    );
  }
  notice(
    'building the web UI, since it has not been built yet (to rebuild it later, use "npm run page")',
  );
  try {
    const { build } = (await import(BUILDER)) as typeof import('vite');
    await build({ configFile, logLevel: 'error' });
  } catch (cause) {
    throw new GossipError(
      'failed',
      `cannot build the web UI (${(cause as Error).message}): run "npm run page"`,
      { cause },
    );
  }
  return folder;
}
