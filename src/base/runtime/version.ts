import louvain from 'graphology-communities-louvain/package.json' with { type: 'json' };
import gossip from '../../../package.json' with { type: 'json' };

/** Versions of the program and of the library for communities, as written in manifests. */
export const VERSION = {
  gossip: gossip.version,
  louvain: louvain.version,
} as const;
