/**
 * Control characters, direction marks and invisible characters, except for line breaks, tabs and the joiners that
 * Arabic, Indic scripts and emoji need.
 */
const HIDDEN =
  /[[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\p{Default_Ignorable_Code_Point}]--[\n\t\u200c\u200d\ufe0e\ufe0f]]/gv;

/** Escapes such characters in untrusted text like \u001b. JSON uses the same escapes, so its values stay the same. */
export function visible(text: string): string {
  return text.replace(HIDDEN, (hidden) => hidden.split('').map(escaped).join(''));
}

/** Escapes such characters and line breaks, so that the text has one line. */
export function visibleLine(text: string): string {
  return visible(text).replaceAll('\n', '\\n');
}

function escaped(unit: string): string {
  return `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;
}

/** Shortens untrusted text for a message. */
export function excerpt(text: string): string {
  return text.length > 60 ? `${text.slice(0, 60)}…` : text;
}

/** Returns the beginning of untrusted text in quotes, for a message. */
export function quoted(text: string): string {
  return JSON.stringify(excerpt(text));
}

/** Quotes a word for a shell if necessary. */
export function shellWord(word: string): string {
  return /^[\w./,:=@%+-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`;
}

/** Returns the words of a name in camel case, joined by a separator: "fan-out" for fanOut. */
export function wordsOf(name: string, separator: string): string {
  return name.replace(/[A-Z]/g, (letter) => separator + letter.toLowerCase());
}

/** Returns the flag of a field: "--fan-out" for fanOut. */
export function flagOf(field: string): string {
  return `--${wordsOf(field, '-')}`;
}
