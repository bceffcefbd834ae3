import { GREATEST_VALUE, LEAST_VALUE } from './variables.ts';

/** Maximum length of a message that published nodes read, in bytes. */
const LONGEST_MESSAGE = 1024;

/** The message of a node in an exchange: its name and its value. */
export interface PublishedMessage {
  readonly name: string;
  /** An int32. */
  readonly value: number;
}

/** Encodes a message as `name:value` in UTF-8, with a decimal value and no line end. */
export function encodePublishedMessage({ name, value }: PublishedMessage): Buffer {
  return Buffer.from(`${name}:${value}`);
}

const utf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** Parses a message. Ignores blanks and line ends around the value. Returns null if the message is invalid. */
export function parsePublishedMessage(bytes: Uint8Array): PublishedMessage | null {
  if (bytes.length > LONGEST_MESSAGE) return null;
  let text: string;
  try {
    text = utf8.decode(bytes);
  } catch {
    return null;
  }
  const match = /^([^:]+):\s*([+-]?\d+)\s*$/.exec(text);
  if (match === null) return null;
  const value = Number(match[2]);
  // Adding 0 converts -0 to 0.
  return value >= LEAST_VALUE && value <= GREATEST_VALUE
    ? { name: match[1], value: value + 0 }
    : null;
}
