/**
 * The labels and hints of the form. The descriptions in the schema are often unsuitable as hints, because they are
 * written for authors of YAML files and also cover timed simulations.
 */

import { capitalized } from '../../../../../analysis/answer/format.ts';
import { fieldName } from '../../simulation-titles.ts';

/** A field's label and optional hint. If the hint is omitted, the form shows the description from the schema. */
type FieldText = readonly [label: string, hint?: string];

/** Returns the labels of the fields that select which nodes a fault affects. */
function selection(fault: string, verb: string): Record<string, FieldText> {
  return {
    [`faults.${fault}.share`]: [
      `Share of nodes that ${verb}`,
      'For example, 0.1 means 10 %. Each run selects a new random set of nodes.',
    ],
    [`faults.${fault}.count`]: [`Number of nodes that ${verb}`, 'Use this instead of a share.'],
  };
}

/** Returns the labels of the fields that set the distribution of uptimes or downtimes under churn. */
function lengths(field: string, state: string): Record<string, FieldText> {
  return {
    [`faults.churn.${field}.mean`]: [
      `Mean rounds ${state}`,
      `The average number of consecutive rounds for which a node is ${state}.`,
    ],
    [`faults.churn.${field}.distribution`]: [
      `Distribution of rounds ${state}`,
      'Determines how much the durations vary. The Pareto distribution produces a few very long durations.',
    ],
    [`faults.churn.${field}.shape`]: [
      `Shape for rounds ${state}`,
      'The shape parameter of the Weibull distribution (at least 0.5) or the Pareto distribution (at least 1.1). Other distributions do not use it.',
    ],
  };
}

const FIELD_TEXTS = new Map(
  Object.entries<FieldText>({
    repetitions: ['Repetitions', 'Number of runs for each strategy and combination of parameters.'],
    seed: [
      'Seed',
      'The same seed gives the same runs. By default, all strategies share one random seed.',
    ],
    priorPartnerFactor: ['Memory factor'],
    weightingParamA: ['Community share'],
    favor: ['Favored neighbors'],
    randomInitialization: [
      'Random start values',
      'Gives each node a random start value from 0 to 100. By default, random values are used only if the graph has no node values.',
    ],
    visualize: [
      'Save pictures',
      'Stores each run as GIF, PNG and GEXF. The web UI does not need these files.',
    ],
    aggregate: ['What nodes agree on'],
    protocol: [
      'Protocol',
      'Determines what two nodes send each other. Use "push-pull", "push", "pull", "push-sum", "flow-updating", or the name of a custom protocol.',
    ],
    fanOut: ['Fan-out', 'Number of partners that a node chooses in each turn.'],
    tolerance: [
      'Tolerance',
      'The nodes count as agreeing once the range of their values (maximum minus minimum) has shrunk to this fraction of the initial range.',
    ],
    orderNodes: [
      'Order of named nodes',
      'Keep the nodes in the order of the graph file (the default), or sort them by name.',
    ],
    connect: [
      'If the graph is disconnected',
      'Use only the largest connected component, join the components with random edges, or leave the graph as it is. The default is the largest component. If you set a round limit, the default is to leave the graph as it is.',
    ],
    start: [
      'Start values',
      "Nodes can start with the values stored in the graph, their node numbers, random values, or a rumor that only a source node knows. The default is the graph's values, or random values if the graph has none.",
    ],
    source: [
      'Informed node',
      'The nodes that know the rumor at the start. Enter node names, such as "ann,bob". You can also enter "random" for a random choice, or "max-degree" for the node with the most neighbors.',
    ],
    sources: ['Number of informed nodes', 'The nodes are chosen at random, unless you name them.'],
    'clock.rate': [
      'Turns per round',
      "The average number of turns that a node takes per round. Enter 1 for one turn per round, or 'degree' for one turn per neighbor. You can also enter the name of a numeric node attribute in the graph's file.",
    ],
    redraw: [
      'Draw start values for each',
      'With "graph", all runs on a graph share their start values. With "run", each run draws new start values.',
    ],
    communities: [
      'Communities',
      "With 'louvain' (the default), communities are detected by the Louvain algorithm. With 'planted', they are taken from the graph's file or generator.",
    ],
    maxRounds: [
      'Round limit',
      'A run stops after this many rounds, even if nodes do not agree yet.',
    ],
    measureDecimals: [
      'Decimals of measures',
      'Graph measures are rounded to this many decimals before strategies use them. The default is 4, or no rounding for graphs with more than 1,000 nodes.',
    ],
    nodes: ['Nodes without a graph', 'Leave this empty to use the selected graph.'],
    'interest.after': [
      'Exchanges that count',
      'Which exchanges count toward a node giving up on the rumor. With "feedback", an exchange counts only if the other node already knew the rumor. With "blind", all exchanges count.',
    ],
    'interest.by': [
      'How a node gives up',
      'With "counter", a node stops spreading the rumor after k counted exchanges. With "coin", it stops with probability 1/k after each counted exchange.',
    ],
    'interest.k': [
      'Exchanges until a node gives up (k)',
      'By default, nodes never stop spreading the rumor. Setting any field in this group turns on loss of interest, and k then defaults to 1.',
    ],
    'faults.loss': [
      'Share of lost messages',
      'For example, 0.05 means 5 %. Requests and replies are lost independently.',
    ],
    ...selection('crash', 'crash'),
    'faults.crash.at': ['Round of the crash', 'The nodes are down from this round on.'],
    'faults.crash.rate': [
      'Chance of a crash per round',
      'Use this instead of "Round of the crash", which makes all selected nodes crash in the same round.',
    ],
    'faults.crash.recover': [
      'Mean rounds until recovery',
      'By default, crashed nodes never come back.',
    ],
    'faults.crash.amnesia': ['Lose state in a crash'],
    ...selection('churn', 'come and go'),
    ...lengths('session', 'up'),
    ...lengths('pause', 'down'),
    'faults.churn.amnesia': ['Lose state while away'],
    ...selection('partition', 'are cut off'),
    'faults.partition.community': [
      'Community that is cut off',
      'Cuts off a whole community. Use this instead of specifying a share or a number of nodes. The communities must be planted, that is, defined by the graph file or generator.',
    ],
    'faults.partition.from': [
      'Round of the split',
      'Links between the cut-off nodes and all other nodes fail from this round on.',
    ],
    'faults.partition.until': ['Round of the repair', 'The links work again from this round on.'],
    'faults.partition.oneWay': [
      'Cut one way only',
      'Messages from the cut-off nodes are lost, but messages to them still arrive.',
    ],
    ...selection('pause', 'pause'),
    'faults.pause.from': [
      'Round in which nodes stop',
      'The nodes are down from this round on, and keep their state.',
    ],
    'faults.pause.until': [
      'Round in which nodes resume',
      'The nodes are up again from this round on.',
    ],
    'until.among': [
      'Nodes that must agree',
      'Require agreement only among the nodes that are up (the default), or among all nodes.',
    ],
    'until.rounds': [
      'Rounds of agreement',
      'The nodes must agree for this many consecutive rounds.',
    ],
    'until.coverage': [
      'Share of nodes to reach',
      'Ends a run when this share of all nodes holds the final value. For example, 0.99 means 99 %.',
    ],
    'until.fixed': ['Fixed number of rounds', 'Ends each run after exactly this many rounds.'],
  }),
);

/** Section headings, each with the name prefix of the fields that it groups. */
const HEADINGS = [
  ['interest.', 'Loss of interest in a rumor'],
  ['faults.loss', 'Lost messages'],
  ['faults.crash.', 'Crashes'],
  ['faults.churn.', 'Churn'],
  ['faults.partition.', 'Partition'],
  ['faults.pause.', 'Pause'],
  ['until.', 'End of a run'],
] as const;

/** Returns the label of a field. If no label is defined, derives one from the name: "Skip lines" for "skipLines". */
export function labelOf(name: string): string {
  return FIELD_TEXTS.get(name)?.[0] ?? capitalized(fieldName(name.replaceAll('.', ' ')));
}

/** Returns the hint for a field of the spec, falling back to the schema's description. */
export function hintOf(name: string, description = ''): string {
  return FIELD_TEXTS.get(name)?.[1] ?? sentence(description);
}

/** Returns the section heading for a field of the spec, or an empty string if it has none. */
export function headingOf(name: string): string {
  return HEADINGS.find(([prefix]) => name.startsWith(prefix))?.[1] ?? '';
}

/** Formats a schema description as a sentence. */
export function sentence(description: string): string {
  return capitalized(description.replaceAll('`', '').replace(/[^.]$/, '$&.'));
}
