import { defineConfig } from 'vite';
import { writeLicenses } from '../../licenses/plugin.ts';

/**
 * The URL of the backend during development (see scripts/dev.ts). The backend accepts only same-origin requests, so the
 * proxy rewrites the Origin header.
 */
const server = 'http://localhost:8080';

/** Small modules that several views need, the first one among them. They share a chunk, because each file costs almost 1 kB of headers. */
const SHARED = [
  /[\\/]web[\\/](.*[\\/])?(download|format|place|svg|table|titles)\.tsx?$/,
  /[\\/]web[\\/].*[\\/](job-state|live-runs|search-state|searches|simulations)\.tsx?$/,
  /[\\/]src[\\/](analysis|base)[\\/].*[\\/](arrange|errors|units)\.ts$/,
];

/**
 * The Vite configuration of the web UI. `npm run page` builds the web UI into src/apps/web-ui/web/dist, and the `gossip
 * serve` command serves that folder. `npm run dev` serves the web UI with live reload.
 */
export default defineConfig({
  plugins: [
    writeLicenses('index'),
    {
      // The script applies the theme, so it must run before the first paint.
      name: 'script-before-paint',
      transformIndexHtml: {
        order: 'post',
        handler: (html) => html.replace('<script type="module"', '$& blocking="render"'),
      },
    },
  ],
  resolve: {
    // The playground as one file contains its workers. Here, the Content-Security-Policy needs them as files.
    alias: [{ find: /\?worker&inline$/, replacement: '?worker' }],
  },
  // This drops code that browsers never run, such as the WebAssembly of the fast loop.
  define: { 'globalThis.process': 'undefined' },
  root: import.meta.dirname,
  // Relative paths work behind a proxy with any path prefix.
  base: './',
  server: {
    port: 5173,
    strictPort: true,
    proxy: {
      '^/gossip\\.v1\\.': { target: server, changeOrigin: true, headers: { origin: server } },
    },
  },
  worker: {
    // Drop modules whose exports a worker does not use, such as the schemas of Kubernetes resources. No module that a
    // worker imports may rely on a side effect of another module.
    rolldownOptions: { treeshake: { moduleSideEffects: false } },
  },
  build: {
    outDir: 'dist',
    emptyOutDir: true,
    target: 'es2022',
    // Target browsers that support the CSS function light-dark() natively. The function must not be transpiled, because
    // the charts read the colors that are defined with it.
    cssTarget: ['chrome123', 'firefox120', 'safari17.5'],
    // Do not inline assets: the Content-Security-Policy allows them only as separate files.
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    chunkSizeWarningLimit: 300,
    rolldownOptions: {
      input: ['index', 'playground'].map((name) => `${import.meta.dirname}/${name}.html`),
      output: {
        codeSplitting: {
          groups: [{ name: 'shared', test: (id) => SHARED.some((pattern) => pattern.test(id)) }],
        },
      },
    },
  },
});
