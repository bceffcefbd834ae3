import { count } from '../../format.ts';
import type { ExplanationProps } from './path.tsx';
import { timeText } from './words.ts';

/** A list of at most this many entries starts expanded. */
const MAX_EXPANDED_ENTRIES = 8;
/** No list shows more entries. */
const MAX_ENTRIES = 40;

/** Something that happens at a time, in milliseconds. */
export type Entry = readonly [time: number, text: string];

interface EntriesProps extends Pick<ExplanationProps, 'onTime'> {
  readonly title: string;
  readonly entries: readonly Entry[];
  /** The text to show if there are no entries. */
  readonly none?: string;
}

/** A list of events, each with a button that goes to its time. */
export function Entries({ title, entries, none, onTime }: EntriesProps) {
  return (
    <details open={entries.length <= MAX_EXPANDED_ENTRIES}>
      <summary class="caption">
        {title}
        {entries.length > MAX_EXPANDED_ENTRIES && ` (${count(entries.length)})`}
      </summary>
      {entries.length === 0 && <p class="quiet">{none}</p>}
      <ol class="entries">
        {entries.slice(0, MAX_ENTRIES).map(([time, text], at) => (
          <li key={at}>
            <button type="button" class="link" onClick={() => onTime(time)}>
              {timeText(time)}
            </button>
            <span>{text}</span>
          </li>
        ))}
      </ol>
      {entries.length > MAX_ENTRIES && (
        <p class="quiet">and {count(entries.length - MAX_ENTRIES)} more</p>
      )}
    </details>
  );
}
