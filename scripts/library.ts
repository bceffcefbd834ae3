import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { type BuildOptions, build, type Plugin } from 'esbuild';

/** The files that the package exports, and their modules in src/. */
const ENTRIES = {
  index: 'library/index',
  strategies: 'strategies/strategy',
  protocols: 'protocols/protocol',
  measures: 'graph/measures/own/own-measure',
} as const;

/** The form of all bundled JavaScript. Names and short lines stay, so stack traces are readable without a source map. */
export const OUTPUT = {
  format: 'esm',
  bundle: true,
  splitting: true,
  minifyWhitespace: true,
  minifySyntax: true,
  lineLimit: 120,
  legalComments: 'none',
  metafile: true,
  logLevel: 'warning',
} as const satisfies BuildOptions;

/** Imports zod so that esbuild leaves out unused parts. The object `z` holds all of them, such as messages in 40 languages. */
const zodInParts: Plugin = {
  name: 'zod-in-parts',
  setup({ onLoad }) {
    onLoad({ filter: /\/src\/.*\.ts$/ }, async ({ path }) => {
      const text = await readFile(path, 'utf8');
      return {
        contents: text.replace("import { z } from 'zod'", "import * as z from 'zod'"),
        loader: 'ts',
      };
    });
  },
};

/** Returns the `exports` of the package. `folder` is the path of the library in the package. */
export function exportsOf(folder: string): Record<string, unknown> {
  const entries = Object.entries(ENTRIES).map(([name, module]) => [
    name === 'index' ? '.' : `./${name}`,
    { types: `./${folder}/types/${module}.d.ts`, default: `./${folder}/${name}.js` },
  ]);
  return { ...Object.fromEntries(entries), './package.json': './package.json' };
}

/**
 * Builds the library into a folder: JavaScript for Node, Deno and browsers, and its types. Returns the paths of the modules
 * in it. Throws if one of them imports a Node module.
 */
export async function buildLibrary(folder: string): Promise<string[]> {
  const { metafile } = await build({
    ...OUTPUT,
    entryPoints: Object.fromEntries(
      Object.entries(ENTRIES).map(([name, module]) => [name, `src/${module}.ts`]),
    ),
    outdir: folder,
    chunkNames: '[name]-[hash]',
    // esbuild then refuses Node modules.
    platform: 'browser',
    target: 'es2024',
    // This build includes the streams that browsers lack.
    alias: { 'csv-parse': 'csv-parse/browser/esm' },
    plugins: [zodInParts],
  });
  writeTypes(join(folder, 'types'));
  return Object.keys(metafile.inputs);
}

/** Writes the type declarations of the exported files, and of the files that these import. */
function writeTypes(folder: string): void {
  const made = mkdtempSync(join(tmpdir(), 'gossip-types-'));
  const compiler = ['node_modules/typescript/bin/tsc', '-p', 'scripts/library.json'];
  execFileSync(process.execPath, [...compiler, '--outDir', made], { stdio: 'inherit' });
  const found = new Set<string>(Object.values(ENTRIES));
  for (const module of found) {
    const text = readFileSync(join(made, `${module}.d.ts`), 'utf8').replaceAll(
      /(from ')(\.[^']+)\.ts'/g,
      (_, from, path) => {
        found.add(join(dirname(module), path));
        return `${from}${path}.js'`;
      },
    );
    const file = join(folder, `${module}.d.ts`);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
  }
  rmSync(made, { recursive: true });
}
