/**
 * Text for users that refers to settings as data. The code that finds a problem does not know whether the user wrote
 * flags, library options or YAML, or filled in a form, so the interface that shows the text spells the settings.
 *
 * @example
 * const fix = msg`add ${setting({ start: 'source' })}, or remove ${setting('source')}`;
 * render(fix, spellFlag); // add --start source, or remove --source
 * render(fix, spellOption); // add { start: 'source' }, or remove "source"
 */

import { type Settings, toRecord } from '../schema/record.ts';

/**
 * Writes a setting as one interface's users do. It receives either the path of a setting, such as `maxRounds` or
 * `faults.crash.at`, or settings with their values.
 *
 * @param entry for a path into a list, the entry's value. An interface without indices, such as flags, shows it instead
 */
export type Spelling = ((setting: string | Settings, entry?: unknown) => string) & {
  /** Whether the interface cannot take a setting. See `offer`. */
  refuses?: (setting: string | Settings) => boolean;
};

/** Text with settings. It is plain data, so it can be posted to another thread. */
interface Parts {
  readonly parts: readonly (
    | string
    | {
        readonly setting: string | Settings;
        readonly entry?: unknown;
        /** The text of an `offer`. */
        readonly around?: readonly [before: string, after: string];
      }
  )[];
}

/**
 * Plain text, or text that refers to settings. No message is a symbol at run time. The type says so because the
 * compiler then rejects a message in an ordinary template literal, where it would become "[object Object]".
 */
export type Message = string | (Parts & symbol);

const fromParts = (parts: Parts['parts']) => ({ parts }) as Message;

/** Returns the pieces of text and the settings of a message, in order. */
export function partsOf(message: Message): Parts['parts'] {
  return typeof message === 'string' ? [message] : message.parts;
}

/** Checks whether a value is a message, so that the messages in a result can be rendered when it becomes JSON. */
export function isMessage(value: unknown): value is Message {
  const { parts } = toRecord(value);
  return typeof value === 'string' || (Array.isArray(parts) && parts.some((part) => part?.setting));
}

/** Refers to a setting by its path, or to settings with their values. */
export function setting(named: string | Settings): Message {
  return fromParts([{ setting: named }]);
}

/**
 * The tag of advice that a message can do without, such as one fix of two. It is left out where its setting is refused.
 *
 * @example
 * msg`write a number of rounds${offer`, or add ${{ latency: '50ms' }}`}`
 */
export function offer([before, after]: TemplateStringsArray, named: string | Settings): Message {
  return fromParts([{ setting: named, around: [before, after] }]);
}

/** Gives the first setting of a message the value of the list entry that the message is about. See `Spelling`. */
export function withEntry(message: Message, entry: unknown): Message {
  const parts = partsOf(message);
  const first = parts.find((part) => typeof part === 'object');
  if (first === undefined) return message;
  return fromParts(parts.map((part) => (part === first ? { ...first, entry } : part)));
}

/** The tag of a template literal that contains settings or other messages. */
export function msg(texts: TemplateStringsArray, ...values: (Message | number)[]): Message {
  const pieces = values.map((value) => (typeof value === 'number' ? String(value) : value));
  return joinMessages(
    texts.flatMap((text, index) => [text, pieces[index] ?? '']),
    '',
  );
}

/** Concatenates messages. The result is a string if none of them refers to a setting. */
export function joinMessages(messages: readonly Message[], separator: string): Message {
  const parts = messages
    .flatMap((message, index) => [index === 0 ? '' : separator, ...partsOf(message)])
    .filter((part) => part !== '');
  return parts.every((part) => typeof part === 'string') ? parts.join('') : fromParts(parts);
}

/** Converts a message to text. */
export function render(message: Message, spell: Spelling): string {
  return partsOf(message)
    .map((part) => {
      if (typeof part === 'string') return part;
      const text = spell(part.setting, part.entry);
      if (part.around === undefined) return text;
      return spell.refuses?.(part.setting) ? '' : part.around.join(text);
    })
    .join('');
}

/** Returns a string that is the same for equal messages, to use them in sets and maps. */
export function messageKey(message: Message): string {
  return render(message, (named) => JSON.stringify(named));
}

/** Removes repeated messages. */
export function distinctMessages(messages: readonly Message[]): Message[] {
  return [...new Map(messages.map((message) => [messageKey(message), message])).values()];
}

/** Returns a function that passes each message on to `notice` only the first time that it sees it. */
export function withoutRepeats(notice: (message: Message) => void): (message: Message) => void {
  const seen = new Set<string>();
  return (message) => {
    if (seen.size < seen.add(messageKey(message)).size) notice(message);
  };
}
