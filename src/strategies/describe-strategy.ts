import type { CodeHashes } from '../base/plugins/hashes.ts';
import { type Algorithms, createAlgorithms } from './algorithms.ts';
import type { MemoryKind } from './partners/memory.ts';
import type { Measure, ParameterSchema, Strategy } from './strategy.ts';

/** What a node may have to know in order to weight its neighbors, from least to most. */
export const KNOWLEDGE_LEVELS = [
  'nothing',
  'its neighbors',
  "its neighbors' neighbors",
  'the whole graph',
  'the whole graph and the order of turns',
] as const;

/** What a node must know in order to weight its neighbors. */
export type Knowledge = (typeof KNOWLEDGE_LEVELS)[number];

const KNOWLEDGE_FOR_MEASURE: Readonly<Record<Measure, Knowledge>> = {
  degree: 'its neighbors',
  commonNeighbors: "its neighbors' neighbors",
  sameCommunity: 'the whole graph',
  community: 'the whole graph',
  communityProbability: 'the whole graph',
  betweenness: 'the whole graph',
  eigenvector: 'the whole graph',
  hubScore: 'the whole graph',
  plannedRounds: 'the whole graph and the order of turns',
};

/** Whether a level of knowledge includes the whole graph. */
export function includesWholeGraph(level: Knowledge): boolean {
  return KNOWLEDGE_LEVELS.indexOf(level) >= KNOWLEDGE_LEVELS.indexOf('the whole graph');
}

/**
 * Returns how much each node must know to run a strategy: the most that any of its measures needs. A node also needs to
 * know its neighbors if the strategy reads edge attributes or learns from exchanges, unless it only picks the highest
 * weight and is told nothing.
 */
export function knowledge({
  measures,
  learning,
  edgeAttributes = [],
}: Pick<Strategy, 'measures' | 'learning' | 'edgeAttributes'>): Knowledge {
  const needs = measures.map((measure) => KNOWLEDGE_FOR_MEASURE[measure]);
  const isBlind =
    learning === undefined || (learning.picks === 'highest' && learning.numbers.told === 0);
  if (!isBlind || edgeAttributes.length > 0) needs.push('its neighbors');
  return KNOWLEDGE_LEVELS.findLast((level) => needs.includes(level)) ?? 'nothing';
}

/** The description of an algorithm. */
export interface DescribedStrategy {
  readonly name: string;
  /** What the algorithm does, including its memory. */
  readonly summary: string;
  readonly knows: Knowledge;
  readonly parameters: Readonly<Record<string, ParameterSchema>>;
  readonly memory: MemoryKind;
}

const MEMORY_SUMMARIES: Readonly<Record<MemoryKind, string>> = {
  none: '',
  plain: '; previous partners get a lower weight',
  complex: "; previous partners get a lower weight until the node's value changes",
};

/**
 * Describes an algorithm.
 *
 * @throws GossipError `input` if the algorithm's file does not export a valid strategy
 */
export async function describeStrategy(
  strategies: Pick<Algorithms, 'load'>,
  name: string,
): Promise<DescribedStrategy> {
  const { strategy, parameters, memory } = await strategies.load(name);
  return {
    name,
    summary: strategy.summary + MEMORY_SUMMARIES[memory],
    knows: knowledge(strategy),
    parameters,
    memory,
  };
}

/**
 * Returns how much a node must know to run an algorithm. Returns null for a custom strategy that is not loaded in this
 * process, unless its results record it.
 *
 * @param recorded the code that stored results were made with, which a name alone does not tell: null for built-in code
 */
export type KnowledgeLookup = (
  algorithm: string,
  recorded?: (CodeHashes & { readonly knows?: Knowledge }) | null,
) => Promise<Knowledge | null>;

/** Creates a `KnowledgeLookup` for these strategies. */
export function createKnowledgeLookup(strategies: Algorithms): KnowledgeLookup {
  const builtin = createAlgorithms();
  return async (algorithm, recorded) => {
    if (recorded?.knows) return recorded.knows;
    const source = recorded === null && builtin.names().includes(algorithm) ? builtin : strategies;
    if (!source.names().includes(algorithm)) return null;
    if (recorded && !source.isCustom(algorithm)) return null;
    return knowledge((await source.load(algorithm)).strategy);
  };
}
