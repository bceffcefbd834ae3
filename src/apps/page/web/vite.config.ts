import { defineConfig } from 'vite';

/**
 * The server behind the page in development (scripts/dev.ts). It accepts only its own page, so requests get its origin.
 */
const server = 'http://localhost:8080';

/**
 * Builds the page into src/apps/page/web/dist (`npm run page`), from where `gossip serve` serves it. `npm run dev` serves the
 * page with live reload.
 */
export default defineConfig({
  plugins: [
    {
      // The script applies the theme, so nothing may be painted before it.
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
    // The Content-Security-Policy allows assets only as files.
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    chunkSizeWarningLimit: 300,
  },
});
