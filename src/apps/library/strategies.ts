import { inputError } from '../../base/errors/index.ts';
import type { Protocols } from '../../model/protocols/index.ts';
import {
  BUILTIN,
  createStrategies,
  type Strategies,
  type StrategyOrigin,
} from '../../model/strategies/algorithms.ts';
import betweennessCommunityProbabilities from '../../model/strategies/builtin/betweenness_community_probabilities.ts';
import betweennessWeighted from '../../model/strategies/builtin/betweenness_weighted.ts';
import communityBased from '../../model/strategies/builtin/community_based.ts';
import communityLabelPropagation from '../../model/strategies/builtin/community_label_propagation.ts';
import communityProbabilities from '../../model/strategies/builtin/community_probabilities.ts';
import anyNeighbor from '../../model/strategies/builtin/default.ts';
import eigenvectorCommunityProbabilities from '../../model/strategies/builtin/eigenvector_community_probabilities.ts';
import eigenvectorWeighted from '../../model/strategies/builtin/eigenvector_weighted.ts';
import hubScoreCommunityProbabilities from '../../model/strategies/builtin/hub_score_community_probabilities.ts';
import hubScoreWeighted from '../../model/strategies/builtin/hub_score_weighted.ts';
import weightedFactor from '../../model/strategies/builtin/weighted_factor.ts';
import { isBaseName } from '../../model/strategies/name.ts';
import { strategyShape } from '../../model/strategies/shape.ts';
import type { Strategy } from '../../model/strategies/strategy.ts';
import type { SimulateOptions } from './options.ts';

const STRATEGIES: Readonly<Record<(typeof BUILTIN)[number], Strategy>> = {
  default: anyNeighbor,
  weighted_factor: weightedFactor,
  community_probabilities: communityProbabilities,
  betweenness_weighted: betweennessWeighted,
  eigenvector_weighted: eigenvectorWeighted,
  hub_score_weighted: hubScoreWeighted,
  betweenness_community_probabilities: betweennessCommunityProbabilities,
  eigenvector_community_probabilities: eigenvectorCommunityProbabilities,
  hub_score_community_probabilities: hubScoreCommunityProbabilities,
  community_based: communityBased,
  community_label_propagation: communityLabelPropagation,
};

/** Replaces the SHA-256 of a strategy's file: a value has no file. */
const NO_FILE = '';

/** Returns the built-in and the custom strategies. Throws GossipError `input` if a name or a shape is invalid. */
export function strategiesWith(
  own: NonNullable<SimulateOptions['strategies']>,
  protocols: Protocols,
): Strategies {
  const origins = new Map<string, StrategyOrigin>(
    BUILTIN.map((base) => {
      const loaded = { strategy: STRATEGIES[base], sha256: null };
      return [base, { file: base, load: async () => loaded }];
    }),
  );
  for (const [name, given] of Object.entries(own)) {
    const file = `strategies.${name}`;
    if (origins.has(name)) {
      throw inputError(`${file}: ${name} is a built-in strategy; give yours another name`);
    }
    if (!isBaseName(name)) {
      throw inputError(
        `${file}: a strategy's name has up to 63 lower case letters, digits and _, begins with a letter, and does not end in _memory or _complex`,
      );
    }
    const loaded = { strategy: strategyOf(name, given), sha256: NO_FILE };
    const { error } = strategyShape.safeParse(loaded.strategy);
    if (error !== undefined) {
      const { path, message } = error.issues[0];
      throw inputError(`${[file, ...path].join('.')}: ${message}`);
    }
    origins.set(name, { file, load: async () => loaded });
  }
  return createStrategies(origins, protocols);
}

function strategyOf(name: string, given: Strategy | Strategy['weigh']): Strategy {
  if (typeof given !== 'function') return given;
  return { summary: name, parameters: {}, measures: ['degree'], weigh: given };
}
