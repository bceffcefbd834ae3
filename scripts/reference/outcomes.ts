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

const SUMMARIES = {
  mean: 'mean',
  interval: 'mean with interval',
  pooled: '[pooled, with interval](../concepts/statistics.md#delivery-times)',
  maximum: 'largest in any run',
  rate: '[rate with interval](../concepts/statistics.md#rates-of-false-alarms)',
  censored: 'mean with interval, median',
};

/** Short definitions of the outcomes that differ from an earlier row only in a share or a statistic. */
const VARIANTS: Partial<Record<OutcomeName, string>> = {
  t90: 'like `t50`, for 90 %',
  t99: 'like `t50`, for 99 %',
  time90: 'like `time50`, for 90 %',
  time99: 'like `time50`, for 99 %',
  time100: 'like `time50`, for all nodes',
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
    'If answers show an outcome under another heading, that heading follows its name in parentheses. "Better" says which direction\nwins a comparison, and "over runs" says how the runs are [summarized](../concepts/statistics.md). "Exists with" names the settings\nor the kind of protocol that a simulation needs to have the outcome.',
    '## Simulations in rounds',
    'The outcomes `t50` to `t99` and `time50` to `time100` are empty if the run ends before that share of the nodes holds the final\nvalue.',
    outcomesTable(OUTCOMES),
    'In a synchronous round, all nodes use the values that they had at its start. Several exchanges can then bring a node the same\nvalue, and each of them is `useful`, so a rumor can have more useful exchanges than there are nodes. A custom protocol\ndefines with `isNews` which exchanges are useful.',
    '## Timed simulations',
    '[Timed simulations](../concepts/time.md#which-nodes-count) explains which nodes count, and how\n[missing and superseded items](../concepts/time.md#delivery-times-and-load) enter the delivery times. A delivery time is empty if\nnothing was delivered, and a `delivery_` quantile is empty if too many deliveries are missing. A rate is empty if the run ends at\ntime 0.',
    'A timed protocol adds a column `bytes_per_s_KIND` for each kind of message that it declares, and one for each of its counters.\n[Protocols and strategies](protocols.md) lists those of the built-in protocols.',
    ...SECTIONS.flatMap((section) => [
      `### ${section}`,
      outcomesTable(TIMED_OUTCOME_LIST.filter((outcome) => sectionOf(outcome) === section)),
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

function outcomesTable(outcomes: readonly RunOutcome[]): string {
  return table(
    ['outcome', 'definition', 'unit', 'better', 'over runs', 'exists with'],
    outcomes.map((outcome) => [
      labelOf(outcome),
      VARIANTS[outcome.name] ?? text(outcome.definition),
      outcome.unit,
      outcome.lessIsBetter === null ? '-' : outcome.lessIsBetter ? 'less' : 'more',
      outcome.summary ? SUMMARIES[outcome.summary.kind] : '-',
      render(outcome.existsWith ?? 'always', spellCode),
    ]),
  );
}
