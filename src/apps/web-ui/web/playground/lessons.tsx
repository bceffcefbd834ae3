import type { ComponentChildren } from 'preact';
import type { Experiment, ExperimentChoices, GraphChoices } from './experiment.ts';
import { meanRounds } from './rounds.tsx';

/** A short lesson about one idea, with a figure that changes with the reader's choice. */
export interface Lesson {
  /** The name in the URL. */
  readonly name: string;
  readonly title: string;
  /** A short title for the navigation bar. */
  readonly short?: string;
  readonly text: ComponentChildren;
  /** The question above the variants that the reader can choose from. */
  readonly question: string;
  readonly variants: readonly { readonly label: string; readonly choices: ExperimentChoices }[];
  /** Returns a sentence that summarizes the results shown in the figure. */
  readonly result: (experiment: Experiment) => string;
  readonly communities?: boolean;
}

const RUMOR = { start: 'source', seed: 7, repetitions: 30 } as const;
const plain = (graph: GraphChoices, label = 'any neighbor'): ExperimentChoices => ({
  graph,
  sides: [{ label, options: RUMOR }],
});
const regular = (nodeCount: number, degree: number): GraphChoices => ({
  family: 'random-regular',
  parameters: { nodeCount, degree },
  seed: 1,
});
const villages = (between: number): GraphChoices => ({
  family: 'simple-popularity',
  parameters: {
    nodeCount: 180,
    communityCount: 6,
    probabilityIntraCommunityEdge: 0.2,
    probabilityInterCommunityEdge: between,
  },
  seed: 1,
});
const rounds = (experiment: Experiment, side = 0) => meanRounds(experiment.sides[side]).toFixed(1);
const busiest = ({ sides: [{ rows }] }: Experiment) =>
  (rows.reduce((sum, row) => sum + row.max_load, 0) / rows.length).toFixed(0);

const HUBS: GraphChoices = {
  family: 'barabasi-albert',
  parameters: { nodeCount: 200, newEdges: 2 },
  seed: 1,
};
const onGraphs = (graphs: Record<string, GraphChoices>, sides: ExperimentChoices['sides']) =>
  Object.entries(graphs).map(([label, graph]) => ({ label, choices: { graph, sides } }));
/** The round-based lessons, in the order in which they are presented. */
export const ROUND_LESSONS: readonly Lesson[] = [
  {
    name: 'gossip',
    title: 'What gossip is',
    short: 'Gossip',
    text: (
      <>
        <p>
          One node knows something. In each round, every node calls one of its neighbors, at random.
          If one of the two has heard the rumor, both know it afterwards.
        </p>
        <p>
          Nobody leads, and nobody knows the whole network. Still, the rumor reaches everyone, and
          quickly: as long as few nodes know it, their number multiplies in every round. Twice as
          many nodes need only about one more round.
        </p>
      </>
    ),
    question: 'How many nodes?',
    variants: [32, 128, 512, 2000].map((nodes) => ({
      label: `${nodes}`,
      choices: plain(regular(nodes, 4)),
    })),
    result: (experiment) =>
      `${experiment.graph.names.length} nodes need ${rounds(experiment)} rounds on average.`,
  },
  {
    name: 'hubs',
    title: 'Hubs',
    text: (
      <>
        <p>
          In many networks, a few nodes have most of the links. Such a hub hears a rumor early,
          because many neighbors call it. From then on, the hub passes the rumor to every node that
          calls it.
        </p>
        <p>
          The price is load. A hub takes part in many exchanges per round, while other nodes wait
          for their turn. In both networks here, a node has about four links on average.
        </p>
      </>
    ),
    question: 'Which network?',
    variants: [
      { label: 'With hubs', choices: plain(HUBS) },
      { label: 'Without hubs', choices: plain(regular(200, 4)) },
    ],
    result: (experiment) =>
      `All nodes know the rumor after ${rounds(experiment)} rounds. The busiest node has ${busiest(experiment)} exchanges per round.`,
  },
  {
    name: 'communities',
    title: 'Communities',
    text: (
      <>
        <p>
          People talk mostly to people near them. Within such a community, a rumor spreads quickly.
          To reach the next community, it has to cross a bridge: one of the few links between
          communities.
        </p>
        <p>
          A node rarely calls across a bridge, since most of its neighbors are in its own community.
          So the rumor waits at the border. Watch whole areas change color one after the other.
        </p>
      </>
    ),
    question: 'How many bridges?',
    variants: [
      { label: 'Few', choices: plain(villages(0.001)) },
      { label: 'Some', choices: plain(villages(0.004)) },
      { label: 'Many', choices: plain(villages(0.03)) },
    ],
    result: (experiment) =>
      `With this many bridges between the communities, the rumor needs ${rounds(experiment)} rounds on average.`,
    communities: true,
  },
  {
    name: 'memory',
    title: 'Memory',
    text: (
      <>
        <p>
          Calling the same neighbor twice is often a waste. In the second graph, nodes remember whom
          they called, and prefer other neighbors next time. Everything else is the same, even the
          random numbers.
        </p>
        <p>
          This memory needs no knowledge of the network, since a node only looks at its own past
          calls. The timeline shows both runs at the same moment.
        </p>
      </>
    ),
    question: 'Which network?',
    variants: onGraphs(
      {
        Communities: villages(0.002),
        Ring: { family: 'ring', parameters: { nodeCount: 60 }, seed: 1 },
        Hubs: HUBS,
      },
      [
        { label: 'no memory', options: { ...RUMOR, algorithm: 'default' } },
        { label: 'memory', options: { ...RUMOR, algorithm: 'default_complex_memory' } },
      ],
    ),
    result: (experiment) =>
      `Over 30 runs, the rumor needs on average ${rounds(experiment)} rounds without memory, and ${rounds(experiment, 1)} with memory.`,
  },
  {
    name: 'order',
    title: 'The order of turns',
    short: 'Order',
    text: (
      <>
        <p>
          What is a round? In the first graph, nodes take turns, and each exchange takes effect
          immediately. A rumor can travel several steps within one round.
        </p>
        <p>
          In the second graph, all nodes call at the same time, and what they hear takes effect in
          the next round. Results of two studies are comparable only if both use the same order of
          turns.
        </p>
      </>
    ),
    question: 'Which network?',
    variants: onGraphs(
      {
        Grid: { family: 'grid', parameters: { rows: 10, columns: 14 }, seed: 1 },
        Random: regular(200, 4),
      },
      [
        { label: 'in turn', options: { ...RUMOR, schedule: 'ascending' } },
        { label: 'all at once', options: { ...RUMOR, schedule: 'synchronous' } },
      ],
    ),
    result: (experiment) =>
      `Over 30 runs, the rumor needs on average ${rounds(experiment)} rounds if nodes take turns, and ${rounds(experiment, 1)} if they all call at once.`,
  },
];
