/**
 * Matches control characters, text direction marks and invisible characters. It does not match line breaks, tabs, or
 * the joiners that Arabic, Indic scripts and emoji need.
 */
const HIDDEN =
  /[[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\p{Default_Ignorable_Code_Point}]--[\n\t\u200c\u200d\ufe0e\ufe0f]]/gv;

/**
 * Replaces the `HIDDEN` characters in untrusted text with escapes such as \u001b. JSON uses the same escapes, so
 * applying this to JSON text does not change its values.
 */
export function visible(text: string): string {
  return text.replace(HIDDEN, (hidden) => hidden.split('').map(escaped).join(''));
}

/** Like `visible`, but also escapes line breaks, so that the result is a single line. */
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

/** Hides the user, password and query of a URL in a message, because they may be secrets. */
export function redactUrl(text: string): string {
  return (
    text
      .replace(/\/\/.*@/s, '//…@')
      // The scheme may be missing.
      .replace(/^([^/:]*:)(?!\/\/).*@/s, '$1…@')
      // A comma in the password cuts off the rest of a list's item.
      .replace(/(\/\/[^/:[]*:)\d*[^\d/].*/s, '$1…')
      .replace(/(\/.*?\?).+/s, '$1…')
  );
}

/** Whether the user's shell is PowerShell or cmd.exe. On Windows, a shell such as Git Bash sets SHELL. */
export function usesWindowsShell(): boolean {
  return (
    globalThis.navigator?.platform?.startsWith('Win') === true && !globalThis.process?.env.SHELL
  );
}

/** Quotes a word for the user's shell if necessary. */
export function shellWord(word: string): string {
  return usesWindowsShell() ? windowsWord(word) : posixWord(word);
}

/**
 * Quotes a word for PowerShell and cmd.exe if necessary. Characters that either would interpret inside double quotes
 * become PowerShell expressions, which cmd.exe passes on as text.
 */
export function windowsWord(word: string): string {
  if (/^(?!@)[\w./\\:=@+-]+$/.test(word)) return word;
  const toExpression = (text: string) =>
    text
      .split('')
      .map((unit) => `$([char]${unit.charCodeAt(0)})`)
      .join('');
  const text = word.replace(/[$`"“”„\n\t]|%(?=.*%)/gs, toExpression).replace(HIDDEN, toExpression);
  // A backslash before the closing quote would escape it.
  return `"${text.replace(/\\+$/, '$&$&')}"`;
}

/**
 * Quotes a word for sh if necessary.
 *
 * Line breaks and invisible characters are written as octal escapes inside $'…', which bash, zsh and POSIX.1-2024
 * support. They must not appear literally, because error messages indent each line and escape invisible characters,
 * which would corrupt a command shown in a message.
 */
function posixWord(word: string): string {
  // A leading "=" needs quotes, because zsh expands =name to the path of that program.
  if (/^(?!=)[\w./,:=@%+-]+$/.test(word)) return word;
  if (visibleLine(word) === word && !word.includes('\t'))
    return `'${word.replaceAll("'", `'\\''`)}'`;
  const escapedWord = word.replace(/[\\'!\n\t]/g, octal).replace(HIDDEN, octal);
  return `$'${escapedWord}'`;
}

function octal(character: string): string {
  const bytes = [...new TextEncoder().encode(character)];
  return bytes.map((byte) => `\\${byte.toString(8).padStart(3, '0')}`).join('');
}

/**
 * Quotes a path for a shell. A leading "-" gets the prefix "./", so that the command does not mistake the path for a
 * flag.
 */
export function shellPath(path: string): string {
  return shellWord(path.startsWith('-') ? `./${path}` : path);
}

/** Splits a camelCase name into lowercase words, joined by `separator`: "fan-out" for fanOut. */
export function splitCamelCase(name: string, separator: string): string {
  return name.replace(/[A-Z]/g, (letter) => separator + letter.toLowerCase());
}
