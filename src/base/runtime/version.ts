import louvain from 'graphology-communities-louvain/package.json' with { type: 'json' };
import gossip from '../../../package.json' with { type: 'json' };

/** The versions of the program and of the community detection library, as recorded in manifests. */
export const VERSION = {
  gossip: gossip.version,
  louvain: louvain.version,
} as const;
