import louvain from 'graphology-communities-louvain/package.json' with { type: 'json' };
import gossip from '../../../package.json' with { type: 'json' };

/** Versions of the program and of the library for communities, as written in manifests. */
export const VERSION = {
  gossip: gossip.version,
  louvain: louvain.version,
} as const;

/**
 * The version of the simulation rules. It increases only when the same manifest gives different results than before.
 * All program versions with the same rules can resume and repeat each other's simulations.
 */
export const RULES = 1;
