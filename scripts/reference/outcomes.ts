/** The reference of outcomes, from their declarations. */
import { render, type Spelling, spellYaml } from '../../src/base/errors/index.ts';
import {
  OUTCOMES,
  type OutcomeName,
  type RunOutcome,
  TIMED_OUTCOME_LIST,
} from '../../src/simulator/record/outcomes.ts';
import type {
  TimedKind,
  TimedOutcomeDeclaration,
} from '../../src/simulator/record/timed-outcomes.ts';
import { code, table, text } from './markdown.ts';

const spellCode: Spelling = (setting) => spellYaml(setting).replaceAll('"', '`');

/** The page's introduction explains these words. */
const SUMMARIES = {
  mean: 'mean',
  interval: 'interval',
  pooled: 'pooled',
  maximum: 'largest',
  rate: 'rate',
  censored: 'interval, median',
};

/** If this many outcomes of a section exist under the same condition, they get a table that states it once. */
const MIN_GROUP_OUTCOMES = 4;

/** Short definitions of the outcomes that differ little from an earlier row, or that a guide defines. */
const VARIANTS: Partial<Record<OutcomeName, string>> = {
  t90: 'like `t50`, for 90 %',
  t99: 'like `t50`, for 99 %',
  time90: 'like `time50`, for 90 %',
  time99: 'like `time50`, for 99 %',
  time100: 'like `time50`, for all nodes',
  sum_down: 'like `sum_up`, for the nodes that are down',
  p90_ms: 'like `p50_ms`, but the 90th percentile',
  p99_ms: 'like `p50_ms`, but the 99th percentile',
  max_ms: 'like `p50_ms`, but the longest time',
  max_hops: 'like `hops`, but the largest number for each item',
  queued_at_last: 'like `queued_midway`, but when the last item is published',
  p50_ms: "mean over items of each item's median time to delivery, among the nodes that it reached",
  later_duplicates: 'like `duplicates`, without the first item; empty if there is only one',
  first_duplicates: 'like `duplicates`, for the first item only',
  is_late:
    'whether the run was [late](../guides/live-runs.md#late-runs), because a host was too busy',
  first_suspect_ms: 'like `first_dead_ms`, until the first suspicion',
  all_dead_ms: 'like `first_dead_ms`, until no running node has the node in its view',
  delivery_p90_ms: 'like `delivery_p50_ms`, but the 90th percentile',
  delivery_p99_ms: 'like `delivery_p50_ms`, but the 99th percentile',
  delivery_max_ms: 'like `delivery_p50_ms`, but the longest time',
};

/** The sections of timed outcomes, in the order of the page. */
const SECTIONS = ['Deliveries', 'Traffic', 'Membership', 'Live runs'] as const;

/** A simulated broadcast without membership. */
const BROADCAST: TimedKind = {
  isBroadcast: true,
  isMean: false,
  hasRegions: false,
  kinds: [],
  counters: {},
};

/** Returns the blocks of the page. */
export function outcomesPage(): string[] {
  return [
    '# Outcomes',
    'An outcome is a number that one run measures. Each outcome is a column of [`runs.csv`](results.md). In\n[comparisons](../guides/comparisons.md), you can pass its name to `--outcome`, `--require` and `--minimize`.',
    'If answers show an outcome under another heading, that heading follows its name in parentheses. "Better" says which direction\nwins a comparison. "Over runs" says how the runs are [summarized](../concepts/statistics.md): `interval` is a mean with a confidence\ninterval, and [`pooled`](../concepts/statistics.md#delivery-times) values and a\n[`rate`](../concepts/statistics.md#rates-of-false-alarms) have an interval too.',
    '## Simulations in rounds',
    'The outcomes `t50` to `t99` and `time50` to `time100` are empty if the run ends before that share of the nodes holds the final\nvalue.',
    ...outcomeBlocks(OUTCOMES),
    'In a synchronous round, several exchanges can bring a node the same value, so a rumor can have more `useful` exchanges than there\nare nodes. A custom protocol defines with `isNews` which exchanges are useful.',
    '## Timed simulations',
    '[Timed simulations](../concepts/time.md#which-nodes-count) explains which nodes count, and how\n[missing and superseded items](../concepts/time.md#delivery-times-and-load) enter the delivery times. A delivery time is empty if\nnothing was delivered, and a `delivery_` quantile is empty if too many deliveries are missing. A rate is empty if the run ends at\ntime 0.',
    'A timed protocol adds a column `bytes_per_s_KIND` for each kind of message that it declares, and one for each of its counters.\n[Protocols and strategies](protocols.md) lists those of the built-in protocols.',
    ...SECTIONS.flatMap((section) => [
      `### ${section}`,
      ...outcomeBlocks(TIMED_OUTCOME_LIST.filter((outcome) => sectionOf(outcome) === section)),
    ]),
  ];
}

function sectionOf({ exists, unit }: TimedOutcomeDeclaration): (typeof SECTIONS)[number] {
  const comesWith = (features: Partial<TimedKind>) =>
    exists?.(BROADCAST) === false && exists({ ...BROADCAST, ...features });
  if (comesWith({ isLive: true })) return 'Live runs';
  if (comesWith({ views: 'full', hasLeaves: true }) || comesWith({ views: 'partial' }))
    return 'Membership';
  return /^(bytes|copies|datagrams|messages)/.test(unit) ? 'Traffic' : 'Deliveries';
}

/** Returns an outcome's name, followed by its heading in answers if that differs. */
function labelOf({ name, heading, summary }: RunOutcome): string {
  const shown = summary?.heading ?? heading;
  return shown.replace(/[ -]/g, '_') === name ? code(name) : `${code(name)} (${shown})`;
}

function conditionOf({ existsWith }: RunOutcome): string {
  return render(existsWith ?? 'always', spellCode);
}

function defineOutcome(outcome: RunOutcome): string {
  const inRounds = OUTCOMES.find(({ name }) => name === outcome.name);
  if (inRounds !== outcome && inRounds?.definition === outcome.definition) return 'as in rounds';
  return VARIANTS[outcome.name] ?? text(outcome.definition);
}

function cellsOf(outcome: RunOutcome): string[] {
  return [
    labelOf(outcome),
    defineOutcome(outcome),
    outcome.unit,
    outcome.lessIsBetter === null ? '-' : outcome.lessIsBetter ? 'less' : 'more',
    outcome.summary ? SUMMARIES[outcome.summary.kind] : '-',
  ];
}

/** Returns a table for each condition that several outcomes share, and one for the remaining outcomes. */
function outcomeBlocks(outcomes: readonly RunOutcome[]): string[] {
  const head = ['outcome', 'definition', 'unit', 'better', 'over runs'];
  const groups = [...Map.groupBy(outcomes, conditionOf)].filter(
    ([, members]) => members.length >= MIN_GROUP_OUTCOMES,
  );
  const others = outcomes.filter((outcome) =>
    groups.every(([, members]) => !members.includes(outcome)),
  );
  return [
    ...groups.flatMap(([condition, members]) => [
      condition === 'always' ? 'In every simulation:' : `With ${condition}:`,
      table(head, members.map(cellsOf)),
    ]),
    groups.length > 0 && others.length > 0 ? 'Under other conditions:' : '',
    table(
      [...head, 'exists with'],
      others.map((outcome) => [...cellsOf(outcome), conditionOf(outcome)]),
    ),
  ];
}
