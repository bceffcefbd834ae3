/** The form in which a protocol's description is stored with results, and its schema. */

import * as z from 'zod';
import { isObject } from '../../../base/schema/record.ts';
import type { ConfigBlock, ProtocolDescription } from './description.ts';
import { presetValues, writtenValue } from './timed-parameters.ts';
import { isMembership, type TimedDefaults, type TimedProtocol } from './timed-protocol.ts';

/** A protocol's description, resolved for one preset. */
export interface StoredDescription extends Omit<ProtocolDescription, 'configs'> {
  /** The item size from the protocol's `defaults`, if any. */
  readonly defaultItemBytes?: number;
  /** The default settings and parameters under this preset. Times are in milliseconds. */
  readonly defaults?: Pick<TimedDefaults, 'items' | 'streamTimeout' | 'warmUp'> & {
    readonly parameters: Readonly<Record<string, number | string>>;
  };
  /**
   * How to set the parameters in the config file of the real software that this preset models, such as Consul.
   * `defaults` has the preset's parameter values, written as in a manifest (such as `700ms`).
   */
  readonly config?: ConfigBlock & { readonly defaults: Readonly<Record<string, number | string>> };
}

const MAX_ENTRIES = 200;
const MAX_TEXT_LENGTH = 2000;

function createSchemas(maxEntries: number, maxLength: number) {
  const textRule = `it must be a single-line string of at most ${maxLength} characters`;
  const text = z
    .string(textRule)
    .max(maxLength, textRule)
    .regex(/^\P{Cc}+$/u, textRule);
  const flag = z.boolean('it must be true or false');
  const tooMany = `it must have at most ${maxEntries} entries`;
  const list = <Entry extends z.ZodType>(entry: Entry) =>
    z.array(entry, 'it must be a list').max(maxEntries, tooMany);
  const byName = <Value extends z.ZodType>(value: Value) =>
    z
      .record(text, value, 'it must be an object')
      .refine((all) => Object.keys(all).length <= maxEntries, tooMany);
  const condition = z.union(
    [flag, z.strictObject({ below: z.number() })],
    'it must be true, false, or an object such as { below: 1000 }',
  );
  const conditional = z.strictObject(
    { text, when: byName(condition).optional() },
    "it must be an object such as { text: '…' }",
  );
  const sentence = z.union([text, conditional], `${textRule}, or { text, when }`);
  const caveat = conditional.extend({
    about: list(text).optional(),
    explainsAbsence: flag.optional(),
  });
  const counter = z.strictObject(
    {
      unit: text.optional(),
      lessIsBetter: flag.optional(),
      warning: text.optional(),
      inTables: flag.optional(),
      when: conditional.shape.when,
      proviso: text.optional(),
    },
    "it must be an object such as { unit: 'frames', lessIsBetter: true }",
  );
  const block = z.strictObject(
    { product: text, block: text, keys: byName(text.nullable()) },
    'it must be an object with the fields "product", "block" and "keys"',
  );
  const common = z.strictObject({
    title: text.optional(),
    citation: text.optional(),
    methods: list(sentence).optional(),
    caveats: list(caveat).optional(),
    kindLabels: byName(text).optional(),
    itemLabel: sentence.optional(),
    payloads: flag.optional(),
    outcomes: byName(counter).optional(),
    probes: flag.nullish(),
    suspects: flag.nullish(),
  });
  const defaults = byName(z.union([z.number(), text]));
  return {
    declared: common.extend({ configs: byName(block).optional() }),
    stored: common.extend({
      defaultItemBytes: z.number().optional(),
      defaults: z
        .strictObject({
          items: z.number().optional(),
          streamTimeout: z.number().optional(),
          warmUp: z.number().optional(),
          parameters: z.record(z.string(), z.union([z.number(), z.string()])),
        })
        .optional(),
      config: block.extend({ defaults }).optional(),
    }),
  };
}

/** The schema of a custom protocol's `description` field. */
export const descriptionSchema: z.ZodType<ProtocolDescription> = createSchemas(
  MAX_ENTRIES,
  MAX_TEXT_LENGTH,
).declared;

/**
 * The schema of a description in a manifest. Its limits are higher, to fit the merged description of two combined
 * protocols.
 */
export const storedDescriptionSchema: z.ZodType<StoredDescription> = createSchemas(
  2 * MAX_ENTRIES,
  5 * MAX_TEXT_LENGTH,
).stored;

/**
 * Returns a protocol's description, if it has one. Protocols written before the `description` field was introduced may
 * have a plain string under that name. Such a string is ignored.
 */
export function findDescription({ description }: TimedProtocol): ProtocolDescription | undefined {
  return isObject(description) ? description : undefined;
}

/**
 * Converts a protocol's description to the form that is stored with results. Returns undefined if the protocol has
 * none.
 */
export function storeDescription(
  protocol: TimedProtocol,
  preset: string | undefined,
): StoredDescription | undefined {
  const description = findDescription(protocol);
  if (description === undefined) return undefined;
  const { configs = {}, ...stored } = description;
  const { parameters = {} } = protocol;
  const values = presetValues(protocol, preset);
  const block = preset !== undefined && Object.hasOwn(configs, preset) && configs[preset];
  const written = (names: readonly string[]) =>
    Object.fromEntries(names.map((name) => [name, writtenValue(parameters[name], values[name])]));
  const workload = isMembership(protocol) ? protocol.defaults?.(values, preset) : undefined;
  // Parsing normalizes the order of the fields, so that rewriting a manifest produces identical bytes.
  return storedDescriptionSchema.parse({
    ...stored,
    defaultItemBytes: workload?.itemBytes,
    defaults: {
      items: workload?.items,
      streamTimeout: (isMembership(protocol) ? workload : protocol.libraryLimits)?.streamTimeout,
      warmUp: workload?.warmUp ?? protocol.warmUp,
      parameters: written(Object.keys(parameters)),
    },
    ...(block && { config: { ...block, defaults: written(Object.keys(block.keys)) } }),
  });
}
