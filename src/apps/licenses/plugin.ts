import { readFileSync } from 'node:fs';
import type { Plugin, Rolldown } from 'vite';
import { collectLicenses } from './collect.ts';

/** Matches a reference of a stylesheet to another file, and captures the file's path or package. */
const CSS_REFERENCE = /(?:@import\s*["']|url\(\s*["']?)(?!data:|#)([^"')]+)/g;

/**
 * Returns a Vite plugin that adds the path of every source file of a page to `files`: its modules, those of its workers,
 * and what its stylesheets refer to, such as fonts.
 */
export function trackBundledFiles(files: Set<string>): Plugin {
  async function add(file: string, context: Rolldown.PluginContext): Promise<void> {
    if (file.startsWith('\0') || files.has(file)) return;
    files.add(file);
    if (!file.endsWith('.css')) return;
    // Vite inlines what a stylesheet refers to, so these files are not among the modules.
    for (const [, reference] of readFileSync(file, 'utf8').matchAll(CSS_REFERENCE)) {
      const resolved =
        (await context.resolve(`./${reference}`, file)) ?? (await context.resolve(reference, file));
      if (resolved !== null) await add(resolved.id, context);
    }
  }
  const tracker: Plugin = {
    name: 'bundled-files',
    async renderChunk(_, { moduleIds }) {
      for (const file of moduleIds) await add(file, this);
    },
  };
  // Each worker is a separate build, which does not run the plugins of the page.
  return { ...tracker, config: () => ({ worker: { plugins: () => [tracker] } }) };
}

/**
 * Returns a Vite plugin that writes the licenses of all packages in a page, as NAME.licenses.md. Vite's own list would
 * lack the packages without a license file, and the font, which is no module.
 */
export function writeLicenses(name: string): Plugin {
  const files = new Set<string>();
  return {
    ...trackBundledFiles(files),
    name: 'licenses',
    generateBundle() {
      const source = collectLicenses([...files]);
      this.emitFile({ type: 'asset', fileName: `${name}.licenses.md`, source });
    },
  };
}
