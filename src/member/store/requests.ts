/** What users may ask to write. entries.proto describes the fields. The checks throw `CallError`s. */
import { isRecord } from '../../base/schema/record.ts';
import { parseAmount } from '../../base/schema/units.ts';
import { countBytes, formatCount, quoted } from '../../base/text/index.ts';
import { CallError } from '../../server/call-error.ts';
import { MEMBER_PREFIX } from './write.ts';

const MAX_KEY_BYTES = 1024;
export const MAX_VALUE_BYTES = 64 * 1024;
const MAX_TTL_HOURS = 87_600;
/** Of one batch, which holds all other calls up. */
const MAX_CHANGES = 10_000;

export interface PutOptions {
  /** The time after which the entry vanishes on all nodes, such as `30s` or `5m`. Default: never. */
  readonly ttl?: string;
  /** Whether the entry lasts only as long as this start of this member. It needs `join`. */
  readonly ephemeral?: boolean;
}

export interface Put extends PutOptions {
  readonly key: string;
  readonly value: string;
}

/** Either a key, or the keys with a prefix that this node has. */
export interface Delete {
  readonly key?: string;
  readonly prefix?: string;
  /** Confirms that every key is meant. An empty prefix needs it. */
  readonly all?: boolean;
}

/** At most 10,000 changes. The deletes take effect first. */
export interface Batch {
  readonly puts?: readonly Put[];
  readonly deletes?: readonly Delete[];
}

export function checkBatch(batch: Batch): void {
  checkFields('the batch', batch, ['puts', 'deletes']);
  const { puts = [], deletes = [] } = batch;
  if (!Array.isArray(puts) || !Array.isArray(deletes))
    throw invalid('puts or deletes is no list: give a list of objects for each, or leave it out');
  const count = puts.length + deletes.length;
  if (count > MAX_CHANGES)
    throw invalid(
      `the batch has ${formatCount(count, 'change')}: split it into batches of ${formatCount(MAX_CHANGES, 'change')}`,
    );
  for (const [index, put] of puts.entries())
    checkFields(`puts[${index}]`, put, ['key', 'value', 'ttl', 'ephemeral']);
}

/**
 * Returns the TTL of a valid put in milliseconds, or 0.
 *
 * @param path begins the names of its fields in a message
 */
export function checkPut({ key, value, ttl, ephemeral = false }: Put, path: string): number {
  checkKey(key, path);
  checkText(`${path}value`, value, MAX_VALUE_BYTES);
  if (typeof ephemeral !== 'boolean') throw invalid(`${path}ephemeral is no boolean: give true`);
  if (ttl === undefined) return 0;
  const ttlMs = typeof ttl === 'string' ? (parseAmount(ttl, 'duration') ?? 0) / 1000 : 0;
  if (ttlMs >= 1 && ttlMs <= MAX_TTL_HOURS * 3_600_000) return Math.ceil(ttlMs);
  throw invalid(
    `${path}ttl is ${typeof ttl === 'string' ? quoted(ttl) : 'no string'}: give a duration in ms, s, m or h, such as "30s" or "24h", from "1ms" to "${MAX_TTL_HOURS}h"`,
  );
}

/** Returns the prefix of a valid delete, or nothing if it has a key. */
export function checkDelete(request: Delete, path: string): string | undefined {
  checkFields(path.slice(0, -1) || 'the delete', request, ['key', 'prefix', 'all']);
  const { key = '', prefix, all } = request;
  if (prefix === undefined && !all) return void checkKey(key, path);
  if (key !== '')
    throw invalid(
      `${path}key cannot be combined with ${prefix === undefined ? 'all' : 'prefix'}: remove one of them`,
    );
  checkText(`${path}prefix`, prefix ?? '', MAX_KEY_BYTES);
  if (!prefix && all !== true)
    throw invalid(`${path}prefix is empty: give one, or set all to true to delete every key`);
  return prefix ?? '';
}

/** @param count the keys that the deletes of a batch cover */
export function checkDeletedCount(count: number): void {
  if (count > MAX_CHANGES)
    throw invalid(
      `the deletes of the batch cover more than ${formatCount(MAX_CHANGES, 'key')}: delete their prefixes in calls of their own`,
    );
}

export function checkKey(key: string, path = ''): void {
  checkText(`${path}key`, key, MAX_KEY_BYTES);
  if (key === '') throw invalid(`${path}key is missing or empty: give one, such as "color"`);
  if (key.includes(MEMBER_PREFIX)) throw invalid(`${path}key has the character U+0000: remove it`);
}

/** A misspelled `ttl` would keep an entry forever. */
export function checkFields(subject: string, object: unknown, fields: readonly string[]): void {
  if (!isRecord(object) || Symbol.iterator in object)
    throw invalid(`${subject} is no object: give one with ${fields.join(', ')}`);
  // Protobuf messages have fields that begin with a dollar sign.
  const unknown = Object.keys(object).find((name) => !fields.includes(name) && name[0] !== '$');
  if (unknown !== undefined)
    throw invalid(`${subject} has the unknown field ${quoted(unknown)}: use ${fields.join(', ')}`);
}

function checkText(field: string, text: unknown, maxBytes: number): void {
  if (typeof text !== 'string')
    throw invalid(`${field} is ${text === undefined ? 'missing' : 'no string'}: give a text`);
  // UTF-8 cannot carry it, so other nodes would hold another text.
  if (!text.isWellFormed()) throw invalid(`${field} has a lone surrogate: give valid Unicode`);
  // A code unit takes at most three bytes.
  if (3 * text.length <= maxBytes) return;
  const bytes = countBytes(text);
  if (bytes > maxBytes)
    throw invalid(
      `${field} has ${formatCount(bytes, 'byte')}: shorten it to ${formatCount(maxBytes, 'byte')}`,
    );
}

function invalid(message: string): CallError {
  return new CallError(message, 'InvalidArgument');
}
