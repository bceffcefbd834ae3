import { visibleLine } from '../../base/errors/index.ts';
import { isRecord, toRecord } from '../../base/schema/record.ts';

const MAX_CONTENT_LENGTH = 100;
const ENVELOPE_FIELDS = ['type', 'msg_id', 'in_reply_to', 'gossip'];

/** Returns a message's kind and its fields on one line. For a program, these are the fields of its body without the ids. */
export function describeContent(kind: string, message: unknown): string {
  const { line, isLower, value } = toRecord(message);
  // Two layers of protocols wrap their messages.
  if (typeof isLower === 'boolean') return describeContent(kind, value);
  const body = typeof line === 'string' && line.startsWith('{') ? parseBody(line) : message;
  const { kind: _, ...fields } = toRecord(body);
  const json = JSON.stringify(isRecord(body) ? fields : body, replaceBinary) ?? '';
  const text = `${kind} ${json === '{}' ? '' : json.replace(/"(\w+)":/g, '$1:')}`.trim();
  return visibleLine(
    text.length > MAX_CONTENT_LENGTH ? `${text.slice(0, MAX_CONTENT_LENGTH)}…` : text,
  );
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
