import { formatValue, NOT_REACHED } from '../../../../../analysis/answer/format.ts';
import type { Recording } from '../../../../../base/gen/gossip/v1/recording_pb.ts';
import type { RunOutcome } from '../../../../../simulator/record/outcomes.ts';
import { count } from '../../format.ts';
import { type Option, Select } from '../../select.tsx';
import { isNotReached, listShownOutcomes, outcomeTitle, shownValue } from './outcomes.ts';
import { timeText } from './words.ts';

/** A dropdown that is shown only if there is a choice. */
export function Menu(props: Parameters<typeof Select>[0]) {
  return props.options.length < 2 ? null : <Select {...props} />;
}

/**
 * The maximum number of consecutive numbers that a dropdown lists. Higher numbers can still be selected by editing the
 * URL.
 */
const MAX_OPTIONS = 200;

/**
 * Returns dropdown options for the numbers from 1 to `last`. Numbers above `MAX_OPTIONS` are omitted, unless they are
 * listed in `kept`.
 */
export function createNumberOptions(
  last: number,
  kept: readonly number[],
  formatNumber: (number: number) => string,
): Option[] {
  const first = Array.from({ length: Math.min(MAX_OPTIONS, last) }, (_, at) => at + 1);
  const all = new Set([...first, ...kept.filter((number) => number >= 1 && number <= last)]);
  return [...all].map((number) => [`${number}`, formatNumber(number)]);
}

/** Names an item as protocols and traces do, from 0. Recordings and links count from 1, since 0 is the whole run. */
export function itemName(number: number): string {
  return `item ${number - 1}`;
}

/** Returns the 1-based number of the item that took longest to reach its last node. */
export function findSlowestItem(items: Recording['items']): number {
  return 1 + items.reduce((worst, { last }, at) => (last > items[worst].last ? at : worst), 0);
}

/** Returns the dropdown options for choosing what to show: the whole run, or the spread of a single item. */
export function itemOptions({ items, item, isRunning }: Recording): Option[] {
  const slowest = findSlowestItem(items);
  const options = createNumberOptions(items.length, [item, slowest], (number) => {
    const { receivers, reached, last } = items[number - 1];
    const notes = [
      timeText(last),
      reached < receivers && `${count(receivers - reached)} missed`,
      number === slowest && items.length > 1 && 'slowest',
    ];
    return isRunning
      ? itemName(number)
      : `${itemName(number)}: ${notes.filter(Boolean).join(', ')}`;
  });
  return [['0', 'the whole run'], ...options];
}

/**
 * A table of the outcomes of one run, or of two runs side by side. The values cover the entire run, regardless of the
 * playback time.
 */
export function Outcomes({ sides }: { sides: readonly { label: string; recording: Recording }[] }) {
  const all = sides.map(({ recording }) => recording);
  // A single item has no rate, unless the nodes also keep sending for another reason.
  const hasRates = all.some(({ items, outcomes }) => items.length !== 1 || 'crashes' in outcomes);
  const shown = listShownOutcomes(all).filter(
    ({ subject }) => hasRates || subject !== 'traffic rate',
  );
  if (shown.length === 0) return null;
  // The columns are narrow, so shorten each run's label to a single segment. Use the first segment that does not occur
  // in the other run's label.
  const parts = sides.map(({ label }) => label.split(' · '));
  const getColumnHeader = (side: number) =>
    parts[side].find((part) => !parts[1 - side].includes(part)) ?? parts[side][0];
  return (
    <table class="outcomes">
      <caption class="caption">The whole run</caption>
      {sides.length > 1 && (
        <thead>
          <tr>
            <td />
            {sides.map(({ label }, side) => (
              <th key={side} scope="col" class={`number side side-${side}`} title={label}>
                {getColumnHeader(side)}
              </th>
            ))}
          </tr>
        </thead>
      )}
      <tbody>
        {shown.map((outcome) => (
          <tr key={outcome.name}>
            <th scope="row">{outcomeTitle(outcome)}</th>
            {all.map((recording, side) => (
              <td key={side} class="number">
                {formatOutcome(recording, outcome)}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function formatOutcome(recording: Recording, outcome: RunOutcome): string {
  if (isNotReached(recording, outcome)) return NOT_REACHED;
  const value = shownValue(recording, outcome);
  return value === undefined ? '–' : formatValue(value, outcome);
}
