import { sequence } from '../../base/random/index.ts';
import { betweenness } from '../../graph/measures/betweenness/betweenness.ts';
import { eigenvector } from '../../graph/measures/eigenvector.ts';
import { hubScore } from '../../graph/measures/hub-score.ts';
import { communities } from '../../graph/measures/louvain.ts';
import type { Measurer } from '../../simulation/index.ts';
import { definedScores, estimateNotice, measureNodes } from '../../simulation/run/node-measures.ts';
import type { SimulateOptions } from './options.ts';

/** Creates a measurer for a single graph. It computes each measure once, in this thread. */
export function createMeasurer(
  { sample, signal }: Pick<SimulateOptions, 'sample' | 'signal'>,
  notice: (text: string) => void,
): Measurer {
  const known = new Map<string, unknown>();
  function once<T>(measure: string, compute: () => T): T {
    if (!known.has(measure)) known.set(measure, compute());
    return known.get(measure) as T;
  }

  return {
    measure(planned, measures, seed) {
      const { graph, name } = planned.source;
      const leading = () => once('eigenvector', () => eigenvector(graph));
      return measureNodes(planned, measures, seed, {
        communities: (key) => once('communities', () => communities(graph, sequence(key))),
        betweenness: async (key) => {
          const pivots = sample === undefined ? sample : { count: sample, draw: sequence(key) };
          const options = { signal, sample: pivots };
          const found = await once('betweenness', () => betweenness(graph, options));
          if (sample !== undefined)
            notice(estimateNotice(planned.source, sample, found.errorBound));
          return found.scores;
        },
        eigenvector: () => definedScores(name, 'eigenvector centrality', leading()),
        hubScore: () => definedScores(name, 'the hub score', hubScore(graph, leading())),
      });
    },
  };
}
