/** The reference of outcomes, from their declarations. */
import { render, type Spelling, spellYaml } from '../../src/base/errors/index.ts';
import {
  OUTCOMES,
  type RunOutcome,
  TIMED_OUTCOME_LIST,
} from '../../src/simulation/record/outcomes.ts';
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

/** Returns the blocks of the page. */
export function outcomesPage(): string[] {
  return [
    '# Outcomes',
    'An outcome is a number that one run measures. Each is a column of [`runs.csv`](results.md), and a name for `--outcome`,\n`--require` and `--minimize` in [comparisons](../guides/comparisons.md). [Statistics](../concepts/statistics.md) explains how runs are summarized.',
    '## Simulations in rounds',
    'The rounds and times until a share of the nodes holds the final value are empty if the run never gets that far.',
    outcomesTable(OUTCOMES),
    'In a synchronous round, all nodes use the values that they had at its start. Several exchanges can then bring a node the same\nvalue, and each of them is `useful`, so a rumor can have more useful exchanges than there are nodes. A custom protocol says\nwith `isNews` which values count.',
    '## Timed simulations',
    'With an exchange protocol, the final value is the only item. A time is empty if nothing was delivered, and a rate is empty if\nthe run ends at once. A `delivery_` time is also empty if it falls on a missing delivery. In it and in `delivered_in_time`, a\nsuperseded update counts as delivered when the newer one arrives.',
    outcomesTable(TIMED_OUTCOME_LIST),
    'A timed protocol adds a column `bytes_per_s_KIND` for each kind of message that it declares, and one for each of its counters.\n[Protocols and strategies](protocols.md) lists those of the built-in protocols.',
  ];
}

function outcomesTable(outcomes: readonly RunOutcome[]): string {
  return table(
    ['outcome', 'definition', 'unit', 'better', 'over runs', 'exists with'],
    outcomes.map(({ name, definition, unit, lessIsBetter, summary, existsWith }) => [
      code(name),
      text(definition),
      unit,
      lessIsBetter === null ? '-' : lessIsBetter ? 'less' : 'more',
      summary ? SUMMARIES[summary.kind] : '-',
      render(existsWith ?? 'always', spellCode),
    ]),
  );
}
