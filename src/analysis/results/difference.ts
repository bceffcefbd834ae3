import { isRecord, tryParseJson } from '../../base/schema/record.ts';

/** The first difference between a stored object and the same object from the repeated run. */
export interface Difference {
  readonly key: string;
  /** A human-readable position, such as "round 3, node 17". Empty if the difference concerns the whole object. */
  readonly where: string;
  readonly stored: string;
  readonly repeated: string;
}

/** Describes a difference. `verb` says how the second version was obtained. */
export function formatDifference(
  { key, where, stored, repeated }: Difference,
  verb = 'repeated',
): string {
  return `${[key, where].filter((part) => part !== '').join(', ')}: stored ${stored}, ${verb} ${repeated}`;
}

/** Node values by round: either all values (a history) or only the changed values. */
type Rounds = readonly {
  readonly round: number;
  readonly nodes: Readonly<Record<string, unknown>>;
}[];

const MAX_SHOWN_LENGTH = 100;

/** Returns the first difference between two versions of an object, or null if all bytes are equal. */
export function firstDifference(
  key: string,
  stored: Uint8Array | null,
  repeated: Uint8Array,
): Difference | null {
  if (stored === null) {
    return { key, where: '', stored: 'nothing', repeated: `${repeated.length} bytes` };
  }
  if (Buffer.compare(stored, repeated) === 0) return null;
  const texts = [stored, repeated].map((bytes) => new TextDecoder().decode(bytes));
  const [first, second] = texts;
  const found =
    diffRounds(parseRounds(key, first), parseRounds(key, second)) ??
    diffFields('field', parseJsonObject(first), parseJsonObject(second)) ??
    (first === second
      ? diffBytes(stored, repeated)
      : diffLines(first.split('\n'), second.split('\n')));
  return { key, ...found };
}

/**
 * Returns the first field that differs between two versions of a line of runs.csv. Line 1 is the header.
 *
 * @param header the header of the stored table
 * @param stored the stored fields, or null if the line is missing
 */
export function lineDifference(
  key: string,
  line: number,
  header: readonly string[],
  stored: readonly string[] | null,
  repeated: readonly string[],
): Difference | null {
  const where = `line ${line}`;
  if (stored === null)
    return {
      key,
      where,
      stored: 'nothing: this line and all later lines are missing',
      repeated: 'a run',
    };
  const column = repeated.findIndex((field, index) => field !== stored[index]);
  if (column < 0 && stored.length === repeated.length) return null;
  if (stored.length !== repeated.length || header[column] === undefined) {
    return {
      key,
      where,
      stored: `${stored.length} fields`,
      repeated: `${repeated.length} fields`,
    };
  }
  return {
    key,
    where: `${where}, column ${truncate(header[column])}`,
    stored: quoted(stored[column]),
    repeated: quoted(repeated[column]),
  };
}

/** Parses the rounds of a history file or a changes file. Returns null for other objects. */
export function parseRounds(key: string, text: string): Rounds | null {
  try {
    if (key.endsWith('_node_value_history.json')) {
      const rounds = JSON.parse(text) as { round_num: number; nodes: Record<string, unknown> }[];
      return rounds.map(({ round_num, nodes }) => ({ round: round_num, nodes: { ...nodes } }));
    }
    if (!key.endsWith('_changes.jsonl')) return null;
    const lines = text.split('\n').filter((line) => line !== '');
    return lines.map((line) => {
      const { round_num, nodes, values } = JSON.parse(line);
      const entries = nodes.map((node: number, index: number) => [node, values[index]]);
      return { round: round_num, nodes: Object.fromEntries(entries) };
    });
  } catch {
    return null;
  }
}

type Found = Omit<Difference, 'key'>;

function diffRounds(stored: Rounds | null, repeated: Rounds | null): Found | null {
  if (stored === null || repeated === null) return null;
  for (let i = 0; i < Math.max(stored.length, repeated.length); i++) {
    const before = stored[i];
    const after = repeated[i];
    if (before === undefined || after === undefined || before.round !== after.round) {
      const shown = (round: Rounds[0] | undefined) =>
        round === undefined ? 'nothing' : `round ${round.round}`;
      return { where: `round ${i}`, stored: shown(before), repeated: shown(after) };
    }
    const found = diffFields('node', before.nodes, after.nodes);
    if (found !== null) return { ...found, where: `round ${after.round}, ${found.where}` };
  }
  return null;
}

function diffFields(what: string, stored: object | null, repeated: object | null): Found | null {
  if (stored === null || repeated === null) return null;
  const before = new Map(Object.entries(stored));
  const after = new Map(Object.entries(repeated));
  for (const name of new Set([...after.keys(), ...before.keys()])) {
    const storedValue = JSON.stringify(before.get(name));
    const repeatedValue = JSON.stringify(after.get(name));
    if (storedValue === repeatedValue) continue;
    const shown = /^[\w.-]+$/.test(name) ? name : JSON.stringify(name);
    return {
      where: `${what} ${truncate(shown)}`,
      stored: truncate(storedValue),
      repeated: truncate(repeatedValue),
    };
  }
  return null;
}

function diffLines(stored: readonly string[], repeated: readonly string[]): Found {
  let line = 0;
  while (stored[line] === repeated[line]) line++;
  return {
    where: `line ${line + 1}`,
    stored: quoted(stored[line]),
    repeated: quoted(repeated[line]),
  };
}

/** Finds the first byte that differs. Bytes can differ even if they decode to equal strings. */
function diffBytes(stored: Uint8Array, repeated: Uint8Array): Found {
  let index = 0;
  while (stored[index] === repeated[index]) index++;
  return { where: `byte ${index}`, stored: `${stored[index]}`, repeated: `${repeated[index]}` };
}

function parseJsonObject(text: string): object | null {
  const json = tryParseJson(text);
  return isRecord(json) ? json : null;
}

/** Quotes a string, escapes its control characters, and truncates it. */
function quoted(text: string | undefined): string {
  return truncate(text === undefined ? undefined : JSON.stringify(text));
}

function truncate(text: string | undefined): string {
  if (text === undefined) return 'nothing';
  return text.length > MAX_SHOWN_LENGTH ? `${text.slice(0, MAX_SHOWN_LENGTH)}…` : text;
}

/**
 * Checks whether an outcome of a replayed run matches the value in the stored row. The tolerance allows for rounding,
 * since rows store at least 4 decimal places. An outcome that is missing from the row counts as a match, because
 * earlier releases stored fewer outcomes.
 */
export function matchesStored(row: object, name: string, replayed?: number | null): boolean {
  const stored = (row as Readonly<Record<string, number | null>>)[name] ?? null;
  return stored === null || Math.abs((replayed ?? Number.NaN) - stored) <= 1e-4;
}
