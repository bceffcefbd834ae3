import { defineConfig } from 'vite';

/**
 * The backend of the web UI during development (scripts/dev.ts). It accepts only same-origin requests, so the proxy
 * rewrites their origin.
 */
const server = 'http://localhost:8080';

/**
 * Builds the web UI into src/apps/page/web/dist (`npm run page`), from which `gossip serve` serves it. `npm run dev`
 * serves the web UI with live reload.
 */
export default defineConfig({
  plugins: [
    {
      // The script applies the theme, so it must run before the first paint.
      name: 'script-before-paint',
      transformIndexHtml: {
        order: 'post',
        handler: (html) => html.replace('<script type="module"', '$& blocking="render"'),
      },
    },
  ],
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
  build: {
    outDir: 'dist',
    emptyOutDir: true,
    target: 'es2022',
    // These browsers support light-dark(), which must not be transpiled: charts read its colors.
    cssTarget: ['chrome123', 'firefox120', 'safari17.5'],
    // Do not inline assets: the Content-Security-Policy allows them only as separate files.
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    chunkSizeWarningLimit: 300,
  },
});
