import { capitalized } from '../../../../analysis/answer/format.ts';
import { parseWholeNumber } from '../../../../base/text/index.ts';
import { spellFlag } from '../../../../simulator/model/notation/to-flags.ts';
import { BUILTIN_STRATEGIES } from '../../../../strategies/builtin-strategies.gen.ts';
import { parseAlgorithmName } from '../../../../strategies/name.ts';
import { strategiesWith } from '../../../library/plugins.ts';
import { formatSubject, nameText } from '../simulation-titles.ts';
import type { ExperimentChoices, GraphChoices } from './experiment.ts';

interface Network {
  readonly title: string;
  readonly graphOf: (nodes: number) => Omit<GraphChoices, 'seed'>;
}

/** The networks of the playground. */
export const GRAPHS = {
  communities: {
    title: 'communities',
    graphOf: (nodes) => ({
      family: 'simple-popularity',
      parameters: {
        nodeCount: nodes,
        communityCount: Math.min(8, Math.max(2, Math.round(nodes / 30))),
        // Each node gets about 6 neighbors in its community, and few outside it.
        probabilityIntraCommunityEdge: Math.min(1, 6 / Math.max(10, nodes / 8)),
        probabilityInterCommunityEdge: Math.min(0.02, 0.4 / nodes),
      },
    }),
  },
  hubs: {
    title: 'hubs',
    graphOf: (nodes) => ({
      family: 'barabasi-albert',
      parameters: { nodeCount: nodes, newEdges: 2 },
    }),
  },
  random: {
    title: 'random, 4 links each',
    graphOf: (nodes) => ({
      family: 'random-regular',
      parameters: { nodeCount: nodes, degree: 4 },
    }),
  },
  smallWorld: {
    title: 'small world',
    graphOf: (nodes) => ({
      family: 'watts-strogatz',
      parameters: { nodeCount: nodes, neighbors: 4, probability: 0.05 },
    }),
  },
  grid: {
    title: 'grid',
    graphOf: (nodes) => {
      const rows = Math.max(1, Math.round(Math.sqrt(nodes / 1.6)));
      return { family: 'grid', parameters: { rows, columns: Math.floor(nodes / rows) } };
    },
  },
} satisfies Record<string, Network>;

/** The tasks that the nodes can perform. */
export const PROBLEMS = {
  rumor: { title: 'spread a rumor', options: { start: 'source' } },
  minimum: { title: 'find the minimum', options: { aggregate: 'minimum' } },
  mean: { title: 'find the average', options: { aggregate: 'mean' } },
} satisfies Record<
  string,
  { title: string; options: ExperimentChoices['sides'][number]['options'] }
>;

/** The strategies by name. */
export const STRATEGIES: Readonly<Record<string, { readonly title: string }>> = Object.fromEntries(
  strategiesWith({})
    .names()
    .filter(isOffered)
    .map((name) => [name, { title: nameText(name) }]),
);

/** Whether the playground can run an algorithm. Generated graphs have no attributes, such as edge weights. */
function isOffered(name: string): boolean {
  const { attributes, edgeAttributes } = BUILTIN_STRATEGIES[parseAlgorithmName(name).base];
  return attributes === undefined && edgeAttributes === undefined;
}

/** The choices of the Sandbox as text, by URL parameter. */
export type SandboxTexts = Readonly<Record<keyof typeof DEFAULTS, string>>;

const DEFAULTS = {
  network: 'communities',
  nodes: '150',
  task: 'rumor',
  strategy: 'default',
  against: 'default_complex_memory',
  seed: '1',
};

/** The range of the number of nodes. */
export const NODES = { min: 20, max: 2000 } as const;

/** The options of each dropdown. */
export const OPTIONS = {
  network: GRAPHS,
  task: PROBLEMS,
  strategy: STRATEGIES,
  against: { ...STRATEGIES, nothing: { title: 'nothing' } },
} as const;

/** Returns the choices of a URL, valid or not, with defaults for those that it lacks. */
export function parseSandbox(params: URLSearchParams): SandboxTexts {
  const texts = Object.entries(DEFAULTS).map(([name, text]) => [name, params.get(name) || text]);
  return Object.fromEntries(texts);
}

/** Returns how to correct each invalid choice. */
export function findProblems(texts: SandboxTexts): Partial<SandboxTexts> {
  const problems: Record<string, string> = {};
  for (const [name, options] of Object.entries(OPTIONS)) {
    const text = texts[name as keyof typeof OPTIONS];
    if (!Object.hasOwn(options, text))
      problems[name] = `${capitalized(name)}: "${text}" is unknown. Select an option.`;
  }
  if (parseWholeNumber(texts.nodes, NODES.min, NODES.max) === undefined)
    problems.nodes = `Nodes: choose a whole number from ${NODES.min} to ${NODES.max}.`;
  if (parseWholeNumber(texts.seed, 0) === undefined)
    problems.seed = `Seed: enter a whole number from 0 to ${Number.MAX_SAFE_INTEGER}.`;
  return problems;
}

/** Returns the experiment for choices that have no problems. */
export function toExperiment(texts: SandboxTexts): ExperimentChoices {
  const { network, nodes, task, strategy, against } = texts;
  const seed = Number(texts.seed);
  const { options } = PROBLEMS[task as keyof typeof PROBLEMS];
  const names = against === 'nothing' || against === strategy ? [strategy] : [strategy, against];
  return {
    graph: { ...GRAPHS[network as keyof typeof GRAPHS].graphOf(Number(nodes)), seed },
    sides: names.map((algorithm) => ({
      label: formatSubject({ algorithm, fields: {} }),
      options: { ...options, seed, repetitions: 30, algorithm },
    })),
  };
}

/** Returns the shell commands that reproduce an experiment. Its sides may differ only in their algorithm. */
export function formatCommands({ graph, sides }: ExperimentChoices): string {
  const { seed, repetitions, algorithm: _, ...options } = sides[0].options;
  const algorithms = sides.map((side) => side.options.algorithm);
  const all = { algorithm: algorithms, ...options, repetitions, seed };
  // `gossip generate` refuses to replace another graph, so each has its own file. The fractions follow from the counts.
  const counts = Object.values(graph.parameters).filter(Number.isInteger);
  const file = `${[graph.family, ...counts, 'seed', graph.seed].join('-')}.yaml`;
  return [
    `gossip generate ${graph.family} ${spellFlag({ ...graph.parameters, seed: graph.seed })} --output ${file}`,
    `gossip run ${file} ${spellFlag(all)}`,
  ].join('\n');
}
