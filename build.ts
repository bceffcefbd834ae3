/**
 * Builds dist/, which is the package that users install and the content of the container image.
 *
 *   node build.ts              bundles the dependencies too, for the image and the tarball, which need no registry
 *   node build.ts --external   imports the dependencies from node_modules, for an install from git
 *
 * Files that the program opens by path (src/base/runtime/program-files.ts) have the same paths in dist/ as in the
 * checkout.
 */

import { spawnSync } from 'node:child_process';
import { existsSync, globSync } from 'node:fs';
import { cp, rm, writeFile } from 'node:fs/promises';
import { isBuiltin } from 'node:module';
import { join, relative, sep } from 'node:path';
import { parseArgs } from 'node:util';
import { build, type Metafile, type Plugin } from 'esbuild';
import { build as buildWebUi } from 'vite';
import manifest from './package.json' with { type: 'json' };
import { buildLibrary, EXPORTS, errorsOfLibrary, NODE_ONLY, OUTPUT } from './scripts/library.ts';
import { copyManual } from './scripts/manual.ts';
import { collectLicenses } from './src/apps/licenses/collect.ts';
import { trackBundledFiles } from './src/apps/licenses/plugin.ts';
import { BUILTIN_FOLDER, findBuiltinNames } from './src/strategies/files/builtin-folder.ts';

const DIST = 'dist';
const { '#cli': CLI, '#host': HOST } = manifest.imports;
/** The only dependency that cannot be bundled completely: the program reads its WebAssembly file. */
const RESVG = '@resvg/resvg-wasm';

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
  'src/apps/web-ui/web/dist',
];
const RESVG_FILES = [`node_modules/${RESVG}/index_bg.wasm`, `node_modules/${RESVG}/package.json`];

/** Build the main UI first: it clears the output directory. */
const WEB_UI_CONFIGS = ['', 'offline/', 'playground/'].map(
  (folder) => `src/apps/web-ui/web/${folder}vite.config.ts`,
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
const modules = [
  ...(await bundle([CLI], oneChunkFor('src/apps/cli/run/command.ts'))),
  ...hostModules,
  ...(await bundle(['src/base/runtime/program-files.ts', ...globSync('src/**/*.worker.ts')])),
  // The CLI has its own copy of the strategies. These files exist for the public field LoadedStrategy.file.
  ...(await bundle(findBuiltinNames().map((name) => `${BUILTIN_FOLDER}/${name}.ts`))),
  ...(await bundle(NODE_ONLY, errorsOfLibrary)),
  ...(await buildLibrary(DIST)),
];
for (const configFile of WEB_UI_CONFIGS) modules.push(...(await bundleWebUi(configFile)));

for (const path of external ? ASSETS : [...ASSETS, ...RESVG_FILES]) {
  await cp(path, join(DIST, path), { recursive: true });
}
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
    plugins: [lazyBuiltins, inlineUnicodeData, bundleGrpcExporter, ...plugins],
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
    imports: { '#cli': CLI.replace(/ts$/, 'js'), '#host': HOST.replace(/ts$/, 'js') },
    exports: EXPORTS,
    ...(external
      ? { dependencies }
      : { dependencies: { [RESVG]: dependencies[RESVG] }, bundleDependencies: [RESVG] }),
  };
}
