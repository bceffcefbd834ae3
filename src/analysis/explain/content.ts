import { isRecord, toRecord } from '../../base/schema/record.ts';
import { visibleLine } from '../../base/text/index.ts';

const MAX_CONTENT_LENGTH = 100;
/** How many characters stay on each side of the item in a long message. */
const CONTEXT_LENGTH = 20;
const ENVELOPE_FIELDS = ['type', 'msg_id', 'in_reply_to', 'gossip'];

/** What an explanation keeps of a message. */
export interface Content {
  /** The kind and the fields on one line, shortened if they are long. */
  readonly content: string;
  /** Tells apart messages that differ only in what was cut. */
  readonly hash: number;
  /** Whether the item's number is in it. This is only a hint, because the number may mean something else. */
  readonly namesItem: boolean;
}

/** Describes a message. A long one is shortened so that `item` stays visible. */
export function describeContent(kind: string, message: unknown, item?: number): Content {
  const text = formatMessage(kind, message);
  // Digits in a name, a fraction or a negative number are no item.
  const position = item === undefined ? -1 : text.search(`(?<![\\w.-])${item}(?![\\w.])`);
  return {
    content: visibleLine(shorten(text, position)),
    hash: hashText(text),
    namesItem: position >= 0,
  };
}

/** Keeps the beginning of a long text, and what surrounds a position. */
function shorten(text: string, position: number): string {
  if (text.length <= MAX_CONTENT_LENGTH) return text;
  const from = position - CONTEXT_LENGTH;
  const until = position + CONTEXT_LENGTH;
  if (until <= MAX_CONTENT_LENGTH) return `${text.slice(0, MAX_CONTENT_LENGTH)}…`;
  const beginning = text.slice(0, MAX_CONTENT_LENGTH - 2 * CONTEXT_LENGTH);
  return `${beginning}…${text.slice(from, until)}${until < text.length ? '…' : ''}`;
}

/** The 32-bit FNV-1a hash. */
function hashText(text: string): number {
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return hash;
}

/** Returns a message's kind and its fields. For a program, these are the fields of its body without the ids. */
function formatMessage(kind: string, message: unknown): string {
  const { line, isLower, value } = toRecord(message);
  // Two layers of protocols wrap their messages.
  if (typeof isLower === 'boolean') return formatMessage(kind, value);
  const body = typeof line === 'string' && line.startsWith('{') ? parseBody(line) : message;
  const { kind: _, ...fields } = toRecord(body);
  const json = JSON.stringify(isRecord(body) ? fields : body, replaceBinary) ?? '';
  return `${kind} ${json === '{}' ? '' : json.replace(/"(\w+)":/g, '$1:')}`.trim();
}

function parseBody(line: string): unknown {
  try {
    const fields = Object.entries(JSON.parse(line).body);
    return Object.fromEntries(fields.filter(([name]) => !ENVELOPE_FIELDS.includes(name)));
  } catch {
    return { line };
  }
}

function replaceBinary(_key: string, value: unknown): unknown {
  return ArrayBuffer.isView(value) ? Array.from(value as Uint8Array) : value;
}
