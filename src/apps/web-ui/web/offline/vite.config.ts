import { defineConfig } from 'vite';
import { writeLicenses } from '../../../licenses/plugin.ts';

/**
 * Builds the web UI for `gossip page export`, which inlines it into a single HTML file. The build writes the code to
 * dist/offline.js and the styles to dist/offline.css.
 */
export default defineConfig({
  plugins: [writeLicenses('offline')],
  root: import.meta.dirname,
  build: {
    outDir: '../dist',
    emptyOutDir: false,
    target: 'es2022',
    // Target only browsers that support the CSS function light-dark(), so that the build does not transpile that
    // function. The charts read the colors that light-dark() resolves to.
    cssTarget: ['chrome123', 'firefox120', 'safari17.5'],
    // Inline all assets, because an exported page is a single file and cannot load assets by URL.
    assetsInlineLimit: () => true,
    modulePreload: false,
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
