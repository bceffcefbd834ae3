/** The content of `-h` for the commands that simulate. */
import { TOPICS_SECTION } from './topics.ts';

/** The most used flags of simulations. */
export const SIMULATION_FLAGS = {
  '--nodes': 'simulate n nodes, without a graph file',
  '--algorithm': 'whom nodes pick (default: any neighbor)',
  '--protocol': 'what nodes send (default: push-pull)',
  '--start': 'start values; source: a rumor at one node',
  '--loss': 'loss probability; streams retransmit',
  '--crash': 'crash nodes: 3@5 (round) or 1@10s (time)',
  '--latency': 'one-way delay: 50ms, 10ms..150ms, regions',
  '--repetitions': 'number of runs (default: 30)',
  '--seed': 'the same seed gives the same runs',
  '--format': 'table, json or csv',
};

/** The most used flags of comparisons. */
export const COMPARISON_FLAGS = {
  '--outcome': 'what to compare: rounds, delivery_p99_ms, …',
  '--by': 'the setting to plot the outcome against',
  '--require': "cheapest choice that meets 'rounds<=20'",
  '--report': 'write an HTML report with figures',
  '--format': 'table, markdown, latex, csv or json',
};

/** The text sections that `-h` prints below the list of common flags. */
export const SIMULATION_SECTIONS = [
  'To compare values, list them: --loss 0,0.1 or --fan-out 1..3.\nResults are stored in ./results, unless you set --results.',
  `Strategies ("gossip strategies" lists all):
  default, default_memory, betweenness_weighted, overdue_reach, timetable, …`,
  `Protocols ("gossip protocols" describes them):
  exchange    push-pull, push, pull, push-sum, flow-updating
  broadcast   flood, gossipsub, plumtree
  membership  swim, hyparview, scuttlebutt
  epidemic    sir, si, cascade`,
  TOPICS_SECTION,
];
