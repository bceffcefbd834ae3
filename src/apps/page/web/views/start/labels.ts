/**
 * The labels and hints of the form. The descriptions in the schema are often unsuitable as hints, because they are
 * written for authors of YAML files and also cover timed simulations.
 */

import { fieldName } from '../../simulation-titles.ts';

/** A field's label and optional hint. If the hint is omitted, the form shows the description from the schema. */
type FieldText = readonly [label: string, hint?: string];

/** Returns the labels of the fields that select which nodes a fault affects. */
function selection(fault: string, verb: string): Record<string, FieldText> {
  return {
    [`faults.${fault}.share`]: [
      `Share of nodes that ${verb}`,
      'Such as 0.1 for 10 %. Each run selects the nodes again at random.',
    ],
    [`faults.${fault}.count`]: [`Number of nodes that ${verb}`, 'Use this instead of a share.'],
  };
}

/** Returns the labels of the fields that set the distribution of uptimes or downtimes under churn. */
function lengths(field: string, state: string): Record<string, FieldText> {
  return {
    [`faults.churn.${field}.mean`]: [
      `Mean rounds ${state}`,
      `How long a node is ${state} each time, on average.`,
    ],
    [`faults.churn.${field}.distribution`]: [
      `Distribution of rounds ${state}`,
      'How much the durations vary. Pareto produces a few very long durations.',
    ],
    [`faults.churn.${field}.shape`]: [
      `Shape for rounds ${state}`,
      'Only for Weibull (at least 0.5) and Pareto (at least 1.1).',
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
      'Draws start values from 0 to 100. By default, this happens only if the graph has no values.',
    ],
    visualize: [
      'Save pictures',
      'Stores each run as GIF, PNG and GEXF. The web UI does not need these files.',
    ],
    aggregate: ['What nodes agree on'],
    protocol: [
      'Protocol',
      'What two nodes send each other: push-pull, push, pull, push-sum, flow-updating, or a custom protocol.',
    ],
    fanOut: ['Fan-out', 'Number of partners that a node chooses in each turn.'],
    tolerance: [
      'Tolerance',
      'Nodes agree when the range of their values has fallen to this share of the initial range.',
    ],
    orderNodes: ['Order of named nodes', 'As in the file (the default), or sorted by name.'],
    connect: [
      'If the graph is disconnected',
      'Use only the largest connected component, join the components with random edges, or leave the graph as it is. The default is the largest component, unless the rounds are limited.',
    ],
    start: [
      'Start values',
      "The graph's values, the node numbers, random values, or a rumor at a source. By default, the graph's values if it has any, or else random ones.",
    ],
    source: [
      'Informed node',
      'The nodes that know the rumor at the start: names such as ann,bob, or random, or max-degree.',
    ],
    sources: ['Number of informed nodes', 'The nodes are chosen at random, unless you name them.'],
    'clock.rate': [
      'Turns per round',
      "1, degree, or the name of a numeric node attribute in the graph's file.",
    ],
    redraw: [
      'Draw start values for each',
      'With "graph", all runs on a graph share their start values. With "run", each run draws new ones.',
    ],
    communities: [
      'Communities',
      "Louvain (the default) detects communities. Planted uses the communities from the graph's file or generator.",
    ],
    maxRounds: [
      'Round limit',
      'A run stops after this many rounds, even if nodes do not agree yet.',
    ],
    measureDecimals: [
      'Decimals of measures',
      'Strategies use measures rounded to this many decimals. The default is 4, or no rounding above 1,000 nodes.',
    ],
    nodes: ['Nodes without a graph', 'Leave this empty to use the selected graph.'],
    'interest.after': [
      'Exchanges that count',
      'With "feedback", only exchanges with a node that already knew the rumor count. With "blind", all exchanges count.',
    ],
    'interest.by': [
      'How a node gives up',
      'With "counter", a node stops spreading the rumor after k counted exchanges. With "coin", it stops with probability 1/k after each one.',
    ],
    'interest.k': [
      'Exchanges until it gives up (k)',
      'Nodes never give up unless you change a field in this group. Then k is 1 by default.',
    ],
    'faults.loss': [
      'Share of lost messages',
      'Such as 0.05 for 5 %. Requests and replies are lost independently.',
    ],
    ...selection('crash', 'crash'),
    'faults.crash.at': ['Round of the crash', 'The nodes are down from this round on.'],
    'faults.crash.rate': [
      'Chance of a crash per round',
      'Use this instead of a fixed round in which all selected nodes crash.',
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
      'Use this instead of a share or a number. It needs planted communities.',
    ],
    'faults.partition.from': [
      'Round of the split',
      'Links between the two sides fail from this round on.',
    ],
    'faults.partition.until': ['Round of the repair', 'The links work again from this round on.'],
    'faults.partition.oneWay': [
      'Cut one way only',
      'Messages from the cut-off nodes are lost, but messages to them still arrive.',
    ],
    ...selection('pause', 'pause'),
    'faults.pause.from': [
      'Round in which they stop',
      'The nodes are down from this round on, and keep their state.',
    ],
    'faults.pause.until': [
      'Round in which they resume',
      'The nodes are up again from this round on.',
    ],
    'until.among': ['Nodes that must agree', 'The nodes that are up (the default), or all nodes.'],
    'until.rounds': [
      'Rounds of agreement',
      'The nodes must agree for this many consecutive rounds.',
    ],
    'until.coverage': [
      'Share of nodes to reach',
      'Ends a run when this share of all nodes holds the final value, such as 0.99.',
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

function capitalized(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}
