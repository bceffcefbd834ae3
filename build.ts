/**
 * Bundles the program into dist/, which then needs neither node_modules nor a compiler: `node dist/bin/gossip.js`.
 * Whatever is named by a path (src/base/runtime/program-files.ts) lies at the same path below dist/ as in the checkout. With the
 * library in it, dist/ also is the package that others install.
 */
import { globSync } from 'node:fs';
import { cp, mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { isBuiltin } from 'node:module';
import { join, relative, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build, type Metafile, type Plugin } from 'esbuild';
import { build as buildPage, type Rolldown } from 'vite';
import manifest from './package.json' with { type: 'json' };
import {
  buildLibrary,
  DEPRECATED,
  EXPORTS,
  errorsOfLibrary,
  OUTPUT,
  zodInParts,
} from './scripts/library.ts';

const BUNDLE = 'dist';
/**
 * The only entry of `dependencies`, because a file is opened from its package. All that is imported is in the bundle and
 * in `devDependencies`: whoever installs from git gets the `dependencies` of the checkout, whatever is built here.
 */
const [BUNDLED] = manifest.bundleDependencies;

/** What is opened at run time and not imported. */
const OPENED = [
  'LICENSE',
  'src/simulation/pictures/font/inter-latin-400.woff',
  'src/simulation/pictures/font/inter-latin-400.woff2',
  'src/simulation/pictures/font/inter-latin-600.woff2',
  'src/simulation/pictures/font/OFL.txt',
  `node_modules/${BUNDLED}/index_bg.wasm`,
  `node_modules/${BUNDLED}/package.json`,
  'src/analysis/report/document/page.css',
  'src/analysis/report/document/page.js',
  'src/apps/page/web/dist',
  'examples/karate.yaml',
  'examples/gnutella.yaml',
  'examples/holme-kim.yaml',
];

/** The page, and then what an exported one is made of: the first empties their folder. */
const PAGES = ['', 'offline/', 'playground/'].map(
  (page) => `src/apps/page/web/${page}vite.config.ts`,
);

/**
 * Node's own modules are asked for as CommonJS asks for them. An `import` reads all their exports, also those that load
 * what nobody needs: that of node:http loads the whole of `fetch`, for a third of the time that a host takes to start.
 */
const builtinsWithoutGetters: Plugin = {
  name: 'builtins-without-getters',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^[a-z]/ }, ({ path, kind }) =>
      isBuiltin(path) && kind !== 'dynamic-import' ? { path, namespace: 'builtin' } : null,
    );
    onLoad({ filter: /.*/, namespace: 'builtin' }, ({ path }) => ({
      contents: `module.exports = process.getBuiltinModule('${path}')`,
    }));
  },
};

/** unicode-properties, which fonts are embedded with, has its data in a module for browsers, and for Node in a file beside it. */
const dataInModules: Plugin = {
  name: 'data-in-modules',
  setup({ onResolve }) {
    onResolve({ filter: /^#binary-trie$/ }, ({ resolveDir }) => ({
      path: join(resolveDir, 'binaryTrie.browser.js'),
    }));
  },
};

/** OpenTelemetry's exporter loads grpc-js by a `require` of its own, which would not be bundled, and by `import()`. */
const grpcByRequire: Plugin = {
  name: 'grpc-by-require',
  setup({ onLoad }) {
    onLoad({ filter: /otlp-grpc-exporter-base.*\.mjs$/ }, async ({ path }) => ({
      contents: (await readFile(path, 'utf8')).replaceAll(
        /(__require|await import)(?=\("@grpc\/grpc-js"\))/g,
        'require',
      ),
    }));
  },
};

/**
 * Keeps all that `gossip run` loads in one file instead of a hundred. esbuild cuts out a file for each set of lazily
 * loaded modules that share code, so all of them are made to share this.
 */
const runInOneFile: Plugin = {
  name: 'run-in-one-file',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^\..*\.ts$/ }, ({ path, kind, resolveDir }) =>
      kind === 'dynamic-import'
        ? { path: relative('.', join(resolveDir, path)).replaceAll(sep, '/'), namespace: 'lazy' }
        : null,
    );
    onLoad({ filter: /.*/, namespace: 'lazy' }, ({ path }) => ({
      contents: `import './src/apps/cli/run.ts'; export * from './${path}';`,
      resolveDir: '.',
    }));
  },
};

process.chdir(fileURLToPath(new URL('.', import.meta.url)));
await rm(BUNDLE, { recursive: true, force: true });
// bin/gossip.js names run.js, to compile it at once.
const all = await bundle(['src/apps/cli/main.ts', 'src/apps/cli/run.ts'], runInOneFile);
// By themselves, since they need little of that file.
const threads = await bundle([
  'src/base/runtime/program-files.ts',
  ...globSync('src/**/*.worker.ts'),
]);
// Only so that LoadedStrategy.file exists: the command has its own copy, in fewer files.
await bundle(globSync('src/model/strategies/builtin/*.ts'));
// By itself, since modules are shared by being cut into files, each of which takes time to load.
const host = await bundle(['src/apps/cli/node-main.ts']);
if (Object.keys(host.metafile.inputs).some((file) => file.includes('/@kubernetes/'))) {
  throw new Error('gossip node would load the Kubernetes client');
}
// By themselves, too: the command is not cut into more files for them.
const deprecated = await bundle(DEPRECATED, errorsOfLibrary);
const bundled = [all, threads, host, deprecated].map(({ metafile }) => metafile.inputs);
for (const inputs of bundled) refuseLazyCommonJs(inputs);
const modules = bundled.flatMap(Object.keys);
for (const configFile of PAGES) {
  const built = await buildPage({ configFile, logLevel: 'error' });
  modules.push(...modulesOf(built as Rolldown.RolldownOutput | Rolldown.RolldownOutput[]));
}
for (const path of OPENED) await cp(path, `${BUNDLE}/${path}`, { recursive: true });
await mkdir(`${BUNDLE}/bin`);
const program = await readFile('bin/gossip.js', 'utf8');
await writeFile(
  `${BUNDLE}/bin/gossip.js`,
  program.replaceAll(".ts')", ".js')").replace('isBuilt = false', 'isBuilt = true'),
  { mode: 0o755 },
);
modules.push(...(await buildLibrary(BUNDLE)));
await cp('docs/reference/library.md', `${BUNDLE}/README.md`);
const { name, version, description, license, type, engines, bin, dependencies } = manifest;
const own = {
  name,
  version,
  description,
  license,
  type,
  engines,
  bin,
  dependencies,
  exports: EXPORTS,
  bundleDependencies: [BUNDLED],
};
await writeFile(`${BUNDLE}/package.json`, `${JSON.stringify(own, null, 2)}\n`);
await writeFile(`${BUNDLE}/LICENSES`, await licenses(modules));

/** The modules that a page is made of. */
function modulesOf(built: Rolldown.RolldownOutput | Rolldown.RolldownOutput[]): string[] {
  const files = [built].flat().flatMap(({ output }) => output);
  const modules = files.flatMap((file) =>
    file.type === 'chunk'
      ? file.moduleIds
      : // Fonts, which are named relative to the page.
        file.originalFileNames.map((name) => resolve('src/apps/page/web', name)),
  );
  return modules.map((module) => relative('.', module).replaceAll(sep, '/'));
}

/**
 * What `import()` gives of a package in CommonJS has its names in the checkout, but only `default` in the bundle.
 *
 * @throws Error where a module does that: it should import one of ours, which imports the package as usual
 */
function refuseLazyCommonJs(inputs: Metafile['inputs']): void {
  for (const [module, { imports }] of Object.entries(inputs)) {
    const wrong = imports.find(
      ({ path, kind }) => kind === 'dynamic-import' && inputs[path]?.format === 'cjs',
    );
    if (wrong === undefined) continue;
    throw new Error(
      `${module} imports ${wrong.path} by import(), whose names a bundle loses: import() a module of ours that imports it`,
    );
  }
}

/** Modules and all they import, in files that they share. */
function bundle(entryPoints: string[], ...plugins: Plugin[]) {
  return build({
    ...OUTPUT,
    entryPoints,
    outdir: BUNDLE,
    outbase: '.',
    // As deep as src/base/runtime/program-files.ts is.
    chunkNames: 'src/base/chunks/[name]-[hash]',
    platform: 'node',
    target: 'node22',
    // Packages in CommonJS ask for Node's own modules by require.
    banner: {
      js: "import { createRequire as requireFrom } from 'node:module'; const require = requireFrom(import.meta.url);",
    },
    plugins: [builtinsWithoutGetters, dataInModules, grpcByRequire, zodInParts, ...plugins],
  });
}

/** The licenses of the packages that these files are of: they ask to be shipped with them. */
async function licenses(files: readonly string[]): Promise<string> {
  const folders = files.map((file) => /^.*node_modules\/(@[^/]+\/)?[^/]+/.exec(file)?.[0] ?? '');
  const texts: string[] = [];
  for (const folder of [...new Set(folders)].filter(Boolean).sort()) {
    const { name, version, license } = JSON.parse(await readFile(`${folder}/package.json`, 'utf8'));
    texts.push(`${name} ${version} (${license})\n`);
    for (const file of await readdir(folder)) {
      if (/^(licen[cs]e|notice)/i.test(file))
        texts.push(await readFile(`${folder}/${file}`, 'utf8'));
    }
  }
  return texts.join('\n');
}
