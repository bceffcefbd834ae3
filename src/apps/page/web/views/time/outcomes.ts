/** The outcomes in time that the page names, in the words and units of the terminal's tables. */
import {
  measuredText,
  percentText,
  rateDigits,
} from '../../../../../analysis/compare/texts/amounts.ts';

const inUnit = (unit: string) => (value: number) => measuredText(value, null, unit);

/** By the name of its column: what an outcome is called, and how its value reads. */
export const OUTCOME_WORDS: Readonly<Record<string, readonly [string, (value: number) => string]>> =
  {
    delivered: ['Delivered', percentText],
    p50_ms: ['Half have it', inUnit('ms')],
    max_ms: ['Last has it', inUnit('ms')],
    duplicates: ['Duplicates per node and item', inUnit('')],
    first_suspect_ms: ['Crash first suspected', inUnit('ms')],
    first_dead_ms: ['First declared dead', inUnit('ms')],
    all_dead_ms: ['Dead for all', inUnit('ms')],
    false_deaths: ['False deaths per node and hour', rateDigits],
    bytes_per_item: ['Sent per node and item', inUnit('bytes')],
    bytes_per_s: ['Sent per node', inUnit('bytes per second')],
    backlog_bytes: ['Still unsent at the end, per node', inUnit('bytes')],
    newest_delivered: ['Newest update delivered', percentText],
  };

/** Returns an outcome of a run in words; a dash if the run lacks it. */
export function outcomeText(outcomes: Readonly<Record<string, number>>, name: string): string {
  return name in outcomes ? OUTCOME_WORDS[name][1](outcomes[name]) : '–';
}
