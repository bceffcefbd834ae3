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
    'An outcome is a number that one run measures. Each outcome is a column of [`runs.csv`](results.md). In\n[comparisons](../guides/comparisons.md), you can pass its name to `--outcome`, `--require` and `--minimize`.\n[Statistics](../concepts/statistics.md) explains how runs are summarized.',
    'In the tables, "better" says which direction wins a comparison, and "over runs" says how the runs are summarized. "Exists with"\nnames the settings or the kind of protocol that a simulation needs to have the outcome.',
    '## Simulations in rounds',
    'The outcomes `t50` to `t99` and `time50` to `time100` are empty if the run ends before that share of the nodes holds the final\nvalue.',
    outcomesTable(OUTCOMES),
    'In a synchronous round, all nodes use the values that they had at its start. Several exchanges can then bring a node the same\nvalue, and each of them is `useful`, so a rumor can have more useful exchanges than there are nodes. A custom protocol\ndefines with `isNews` which exchanges are useful.',
    '## Timed simulations',
    [
      '- With an exchange protocol, the final value is the only item.',
      '- A delivery time is empty if nothing was delivered. A rate is empty if the run ends at time 0.',
      '- The outcomes that begin with `delivery_` also count missing deliveries, as later than any other. For example, if 2 % of the\n  deliveries are missing, `delivery_p99_ms` is empty.',
      '- In some protocols, a newer item from the same source replaces (*supersedes*) an older one. For `delivered_in_time` and the\n  `delivery_` outcomes, the older item counts as delivered when the newer one arrives.',
    ].join('\n'),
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
