import { existsSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { join, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { brotliDecompressSync } from 'node:zlib';
import { GossipError } from '../../../base/errors/index.ts';
import { resolveProgramFile } from '../../../base/runtime/index.ts';

const DIST = 'src/apps/web-ui/web/dist/';
/** In the package, the folder has only this file, into which build.ts packs the others. */
export const PACKED_PAGE = 'files.json.br';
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

/** Returns the parts of a standalone page. In a source checkout, builds the page first if necessary. */
export async function readPageParts(
  name: 'offline' | 'playground',
  notice: (text: string) => void,
) {
  const sources = `src/apps/web-ui/web/${name}/vite.config.ts`;
  const files = await readPageFiles(await ensureBuilt(`${name}.js`, sources, notice));
  const read = (end: string) => files.get(`/${name}.${end}`)!.toString();
  return { script: read('js'), style: read('css'), licenses: read('licenses.md') };
}

/** Reads all files of the web UI's folder. Their paths start with a slash. */
export async function readPageFiles(folder: URL): Promise<Map<string, Buffer>> {
  const root = fileURLToPath(folder);
  if (existsSync(join(root, PACKED_PAGE))) {
    const json = brotliDecompressSync(await readFile(join(root, PACKED_PAGE))).toString();
    const packed: [string, string][] = JSON.parse(json);
    return new Map(packed.map(([path, bytes]) => [path, Buffer.from(bytes, 'latin1')]));
  }
  const files = new Map<string, Buffer>();
  for (const entry of await readdir(root, { recursive: true, withFileTypes: true })) {
    if (!entry.isFile()) continue;
    const file = join(entry.parentPath, entry.name);
    files.set(`/${relative(root, file).split(sep).join('/')}`, await readFile(file));
  }
  return files;
}

/** Returns the build output folder. If it lacks `file`, first runs Vite with the configuration file `sources`. */
async function ensureBuilt(
  file: string,
  sources: string,
  notice: (text: string) => void,
): Promise<URL> {
  const folder = resolveProgramFile(DIST);
  if ([file, PACKED_PAGE].some((name) => existsSync(new URL(name, folder)))) return folder;
  const configFile = fileURLToPath(resolveProgramFile(sources));
  if (!existsSync(configFile)) {
    const missing = fileURLToPath(new URL(PACKED_PAGE, folder));
    throw new GossipError('failed', `the web UI is missing: ${missing} does not exist`);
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
