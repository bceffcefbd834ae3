/**
 * Builds dist/, which is the package that users install and the content of the container image.
 *
 *   node build.ts              bundles the dependencies too, for the image and the tarball, which need no registry
 *   node build.ts --external   imports the dependencies from node_modules, for an install from git
 *
 * Files that the program opens by path (src/base/runtime/program-files.ts) have the same paths in dist/ as in the
 * checkout. The two largest, the web UI and the renderer of SVG, are compressed.
 */

import { spawnSync } from 'node:child_process';
import { existsSync, globSync } from 'node:fs';
import { cp, mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { isBuiltin } from 'node:module';
import { dirname, join, relative, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { brotliCompressSync, constants } from 'node:zlib';
import { build, type Metafile, type Plugin } from 'esbuild';
import { build as buildWebUi } from 'vite';
import manifest from './package.json' with { type: 'json' };
import {
  buildLibrary,
  EXPORTS,
  errorsOfLibrary,
  NODE_ONLY,
  OUTPUT,
  shortenDependencies,
} from './scripts/library.ts';
import { copyManual } from './scripts/manual.ts';
import { reduceSourceMaps } from './scripts/source-maps.ts';
import { collectLicenses } from './src/apps/licenses/collect.ts';
import { trackBundledFiles } from './src/apps/licenses/plugin.ts';
import { PACKED_PAGE, readPageFiles } from './src/apps/web-ui/server/page-folder.ts';
import { mapValues } from './src/base/schema/record.ts';
import { PACKED_RESVG } from './src/simulator/pictures/render.ts';
import { BUILTIN_FOLDER, findBuiltinNames } from './src/strategies/files/builtin-folder.ts';

const DIST = 'dist';
const { '#cli': CLI, '#client': CLIENT, '#host': HOST } = manifest.imports;
const WEB_UI = 'src/apps/web-ui/web';
/** The entry points of threads. Vite bundles those of the web UI. */
const WORKERS = globSync('src/**/*.worker.ts', { exclude: [WEB_UI] }).sort();

/** Files that are copied unchanged. */
const ASSETS = [
  'LICENSE',
  'bin/gossip.js',
  'proto',
  'src/simulator/pictures/font/inter-400.woff2',
  'src/simulator/pictures/font/inter-latin-400.woff',
  'src/simulator/pictures/font/inter-latin-400.woff2',
  'src/simulator/pictures/font/inter-latin-600.woff2',
  'src/simulator/pictures/font/unifont-400.woff2',
  'src/simulator/pictures/font/OFL.txt',
  'src/analysis/report/document/page.css',
  'src/analysis/report/document/page.js',
];

/** Build the main UI first: it clears the output directory. */
const WEB_UI_CONFIGS = ['', 'offline/', 'playground/'].map(
  (folder) => `${WEB_UI}/${folder}vite.config.ts`,
);

/**
 * Loads Node's built-in modules as CommonJS does. An ESM import evaluates all lazy getters of a module: for node:http,
 * that loads all of `fetch`, which costs every host 7 MB.
 */
const lazyBuiltins: Plugin = {
  name: 'lazy-builtins',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^[a-z]/ }, ({ path, kind }) =>
      isBuiltin(path) && kind !== 'dynamic-import' ? { path, namespace: 'builtin' } : null,
    );
    onLoad({ filter: /.*/, namespace: 'builtin' }, ({ path }) => ({
      contents: `module.exports = process.getBuiltinModule('${path}')`,
    }));
  },
};

/**
 * Puts the code that a module imports into one chunk instead of dozens. esbuild has no option for this: it creates a
 * chunk for each set of dynamic imports that share code. This plugin therefore makes every dynamic import depend on that
 * module.
 */
function oneChunkFor(module: string): Plugin {
  return {
    name: 'one-chunk',
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /^\..*\.ts$/ }, ({ path, kind, resolveDir }) =>
        kind === 'dynamic-import'
          ? { path: relative('.', join(resolveDir, path)).replaceAll(sep, '/'), namespace: 'lazy' }
          : null,
      );
      onLoad({ filter: /.*/, namespace: 'lazy' }, ({ path }) => ({
        contents: `import './${module}'; export * from './${path}';`,
        resolveDir: '.',
      }));
    },
  };
}

/**
 * Bundles only the two classes of the Kubernetes client that the program uses. Its generated API would add 5 MB, and
 * undici, which only that API needs, 1 MB.
 */
const trimKubernetesClient: Plugin = {
  name: 'trim-kubernetes-client',
  setup({ onResolve, onLoad }) {
    if (external) return;
    const client = '@kubernetes/client-node';
    onResolve({ filter: /^@kubernetes\/client-node$/ }, ({ path }) => ({
      path,
      namespace: 'client',
    }));
    onLoad({ filter: /.*/, namespace: 'client' }, () => ({
      contents: `export { KubeConfig } from '${client}/dist/config.js';
        export { Exec } from '${client}/dist/exec.js';`,
      resolveDir: '.',
    }));
    onResolve({ filter: /^(\.\/gen\/index\.js|undici)$/ }, ({ path, importer }) =>
      importer.endsWith(join(client, 'dist/config.js')) ? { path, namespace: 'unused' } : null,
    );
    onLoad({ filter: /.*/, namespace: 'unused' }, () => ({ contents: 'module.exports = {}' }));
  },
};

/** Selects the browser build of unicode-properties' data, because the Node build reads it from a file at run time. */
const inlineUnicodeData: Plugin = {
  name: 'inline-unicode-data',
  setup({ onResolve }) {
    onResolve({ filter: /^#binary-trie$/ }, ({ resolveDir }) => ({
      path: join(resolveDir, 'binaryTrie.browser.js'),
    }));
  },
};

/**
 * Lets esbuild bundle grpc-js for OpenTelemetry's gRPC exporter. The exporter loads grpc-js in two ways that esbuild
 * cannot follow.
 */
const bundleGrpcExporter: Plugin = {
  name: 'bundle-grpc-exporter',
  setup({ onResolve, onLoad, resolve }) {
    // The ESM build calls createRequire, so select the CommonJS build.
    onResolve(
      { filter: /^@opentelemetry\/otlp-grpc-exporter-base$/ },
      ({ path, kind, resolveDir }) =>
        kind === 'require-call' ? null : resolve(path, { kind: 'require-call', resolveDir }),
    );
    // The exporter also uses import(), which loses the named exports of a CommonJS module: see checkDynamicImports.
    onResolve({ filter: /^@grpc\/grpc-js$/ }, ({ path, kind }) =>
      kind === 'dynamic-import' ? { path, namespace: 'grpc' } : null,
    );
    onLoad({ filter: /.*/, namespace: 'grpc' }, () => ({
      contents: "export { makeGenericClientConstructor } from '@grpc/grpc-js';",
      resolveDir: '.',
    }));
  },
};

const { external } = parseArgs({ options: { external: { type: 'boolean' } } }).values;
process.chdir(import.meta.dirname!);
await rm(DIST, { recursive: true, force: true });
// Bundles have only the strategies of the generated list, so update it.
await import('./scripts/strategies.ts');

const hostModules = await bundle([HOST], oneChunkFor('src/apps/cli/node/command.ts'));
if (hostModules.some((path) => path.includes('/@kubernetes/'))) {
  throw new Error('gossip node must not import the Kubernetes client, which is slow to load');
}
// Each group is bundled separately, because every further entry point splits shared code into more files to load.
// The threads are the exception: a group of their own would repeat 5 MB of the command's code.
const modules = [
  ...(await bundle(
    [CLI, ...WORKERS, 'src/base/runtime/program-files.ts'],
    oneChunkFor('src/apps/cli/run/command.ts'),
  )),
  ...hostModules,
  ...(await bundle([CLIENT], oneChunkFor('src/apps/cli/kv/command.ts'))),
  // The CLI has its own copy of the strategies. These files exist for the public field LoadedStrategy.file.
  ...(await bundle(findBuiltinNames().map((name) => `${BUILTIN_FOLDER}/${name}.ts`))),
  ...(await bundle(NODE_ONLY, errorsOfLibrary)),
  ...(await buildLibrary(DIST)),
];
for (const configFile of WEB_UI_CONFIGS) modules.push(...(await bundleWebUi(configFile)));

reduceSourceMaps(DIST);
for (const path of ASSETS) await cp(path, join(DIST, path), { recursive: true });
await writeCompressed(PACKED_RESVG, await readFile('node_modules/@resvg/resvg-wasm/index_bg.wasm'));
await packWebUi();
copyManual(DIST, ASSETS);
await writeFile(join(DIST, 'COMMIT'), `${findCommit()}\n`);
await writeFile(join(DIST, 'package.json'), `${JSON.stringify(createManifest(), null, 2)}\n`);
await writeFile(join(DIST, 'LICENSES'), collectLicenses(modules));

/** Bundles entry points for Node and Deno, and returns the paths of the bundled modules. */
async function bundle(entryPoints: string[], ...plugins: Plugin[]): Promise<string[]> {
  const { metafile } = await build({
    ...OUTPUT,
    entryPoints,
    outdir: DIST,
    outbase: '.',
    // Chunks must be at the same folder depth as src/base/runtime/program-files.ts, which finds the root folder from
    // its own URL.
    chunkNames: 'src/base/chunks/[name]-[hash]',
    platform: 'node',
    target: 'node22',
    packages: external ? 'external' : 'bundle',
    // Bundled CommonJS packages load Node's built-in modules with require.
    banner: {
      js: "import { createRequire as requireFrom } from 'node:module'; const require = requireFrom(import.meta.url);",
    },
    plugins: [
      lazyBuiltins,
      inlineUnicodeData,
      bundleGrpcExporter,
      trimKubernetesClient,
      shortenDependencies,
      ...plugins,
    ],
  });
  checkDynamicImports(metafile);
  return Object.keys(metafile.inputs);
}

/** Throws if a module loads a CommonJS package with import(): in a bundle, the result has only a default export. */
function checkDynamicImports({ inputs }: Metafile): void {
  for (const [module, { imports }] of Object.entries(inputs)) {
    for (const { path, kind } of imports) {
      if (kind !== 'dynamic-import' || inputs[path]?.format !== 'cjs') continue;
      throw new Error(
        `${module} loads ${path} with import(), which loses the package's named exports in a bundle: import the package statically in a module in src/, and load that module with import()`,
      );
    }
  }
}

/** Builds one part of the web UI, and returns the paths of the bundled files. */
async function bundleWebUi(configFile: string): Promise<string[]> {
  const files = new Set<string>();
  await buildWebUi({ configFile, logLevel: 'error', plugins: [trackBundledFiles(files)] });
  return [...files].map((path) => relative('.', path).replaceAll(sep, '/'));
}

/** Writes the built web UI as one compressed file. Its three parts share most of their code, which is then stored once. */
async function packWebUi(): Promise<void> {
  const folder = `${WEB_UI}/dist/`;
  const files = [...(await readPageFiles(pathToFileURL(folder)))]
    .map(([path, bytes]) => [path, bytes.toString('latin1')])
    .sort();
  await writeCompressed(folder + PACKED_PAGE, JSON.stringify(files));
}

async function writeCompressed(path: string, content: string | Buffer): Promise<void> {
  // The highest quality takes several times as long. The largest window spans the whole web UI.
  const params = { [constants.BROTLI_PARAM_QUALITY]: 9, [constants.BROTLI_PARAM_LGWIN]: 24 };
  await mkdir(dirname(join(DIST, path)), { recursive: true });
  await writeFile(join(DIST, path), brotliCompressSync(content, { params }));
}

/** Returns the commit that is built, with "-dirty" if files differ from it. The Dockerfile passes it as GOSSIP_COMMIT. */
function findCommit(): string {
  if (process.env.GOSSIP_COMMIT) return process.env.GOSSIP_COMMIT;
  // Without a repository here, git would describe that of a surrounding project.
  if (!existsSync('.git')) return 'unknown';
  const args = ['describe', '--always', '--dirty', '--abbrev=40', '--exclude=*'];
  return spawnSync('git', args, { encoding: 'utf8' }).stdout?.trim() || 'unknown';
}

/** Returns the package.json of dist/. It has no scripts, so npm does not build the package again. */
function createManifest(): object {
  const { name, version, description, license, type, engines, bin, dependencies } = manifest;
  return {
    name,
    version,
    description,
    license,
    type,
    engines,
    bin,
    imports: mapValues(manifest.imports, (path) => path.replace(/ts$/, 'js')),
    exports: EXPORTS,
    ...(external && { dependencies }),
  };
}
