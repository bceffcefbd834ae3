import { defineConfig } from 'vite';

/**
 * Builds the page for `gossip page export`, which writes it into a single file: the code is in dist/offline.js, the
 * styles in dist/offline.css.
 */
export default defineConfig({
  root: import.meta.dirname,
  build: {
    outDir: '../dist',
    emptyOutDir: false,
    target: 'es2022',
    // These browsers support light-dark(), which must not be transpiled: charts read its colors.
    cssTarget: ['chrome123', 'firefox120', 'safari17.5'],
    // The exported file cannot load assets by URL.
    assetsInlineLimit: () => true,
    modulePreload: false,
    license: { fileName: 'offline.licenses.md' },
    cssCodeSplit: false,
    chunkSizeWarningLimit: 2000,
    rolldownOptions: {
      input: `${import.meta.dirname}/main.tsx`,
      output: {
        codeSplitting: false,
        entryFileNames: 'offline.js',
        assetFileNames: 'offline[extname]',
      },
    },
  },
});
