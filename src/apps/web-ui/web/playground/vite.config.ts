import { defineConfig, mergeConfig } from 'vite';
import { writeLicenses } from '../../../licenses/plugin.ts';
import offline from '../offline/vite.config.ts';

/** Builds the playground for `gossip page playground`, which writes it into a single file. */
export default mergeConfig(
  { ...offline, plugins: [writeLicenses('playground')] },
  defineConfig({
    root: import.meta.dirname,
    build: {
      rolldownOptions: {
        input: `${import.meta.dirname}/main.tsx`,
        output: { entryFileNames: 'playground.js', assetFileNames: 'playground[extname]' },
      },
    },
  }),
);
