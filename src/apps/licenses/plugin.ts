import { fileURLToPath } from 'node:url';
import type { Plugin } from 'vite';
import { collectLicenses } from './collect.ts';

/**
 * Returns a Vite plugin that writes the licenses of a page beside its script, as NAME.licenses.md. Vite's own list would
 * lack the packages without a license file, and the font, which is no module.
 */
export function writeLicenses(): Plugin {
  return {
    name: 'licenses',
    generateBundle(_, bundle) {
      const chunks = Object.values(bundle).filter((file) => file.type === 'chunk');
      const font = import.meta.resolve('@fontsource-variable/atkinson-hyperlegible-next');
      this.emitFile({
        type: 'asset',
        fileName: chunks[0].fileName.replace(/js$/, 'licenses.md'),
        source: collectLicenses([
          fileURLToPath(font),
          ...chunks.flatMap(({ moduleIds }) => moduleIds.filter((id) => !id.startsWith('\0'))),
        ]),
      });
    },
  };
}
