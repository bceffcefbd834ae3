/** Timed protocols as plugins: the built-in protocols, and the schema that validates a custom protocol. */

import * as z from 'zod';
import { toRecord } from '../../../base/schema/record.ts';
import { PARAMETER_FIELDS } from '../../../strategies/parameter-fields.ts';
import { NODE_FAULTS } from '../faults/fault-list.ts';
import { MAX_TIME_MICROS } from '../time/settings.ts';
import flood from './builtin/flood.ts';
import gossipsub from './builtin/gossipsub.ts';
import hyparview from './builtin/hyparview/hyparview.ts';
import plumtree from './builtin/plumtree.ts';
import scuttlebutt from './builtin/scuttlebutt/scuttlebutt.ts';
import swim from './builtin/swim/swim.ts';
import { descriptionSchema, findDescription } from './stored-description.ts';
import { parameterProblem } from './timed-parameters.ts';
import { isMembership, type TimedProtocol } from './timed-protocol.ts';

/**
 * The built-in timed protocols by name. The cast hides their specific state, message and timer types, which no code
 * outside each protocol needs.
 */
export const TIMED_PROTOCOLS = {
  flood,
  gossipsub,
  plumtree,
  swim,
  hyparview,
  scuttlebutt,
} as unknown as Readonly<Record<string, TimedProtocol>>;

/** The maximum number of entries in each of a protocol's `parameters`, `presets`, `kinds` and `counters`. */
const MAX_ENTRIES = 64;

const line = z
  .string('it must be a single-line string of 1 to 1000 characters')
  .regex(/^[^\r\n]{1,1000}$/, 'it must be a single-line string of 1 to 1000 characters');
const method = (parameters: string) =>
  z.custom((value) => typeof value === 'function', `it must be a function (${parameters})`);
const name = (pattern: RegExp, rule: string) => {
  const error = `it must begin with a lower case letter, and have up to 40 ${rule}`;
  return z
    .string(error)
    .regex(pattern, error)
    .refine(
      (text) => !(text in Object.prototype),
      'it must not be the name of a property of Object.prototype',
    );
};
const column = name(/^[a-z][a-z0-9_]{0,39}$/, 'lower case letters, digits and _');
const byName = <Value extends z.ZodType>(key: z.ZodString, value: Value) =>
  z
    .record(key, value, 'it must be an object')
    .refine(
      (all) => Object.keys(all).length <= MAX_ENTRIES,
      `it must have at most ${MAX_ENTRIES} entries`,
    );
const number = z.number('it must be a finite number');

const flag = z.boolean('it must be true or false');
const mostItemBytes = number.min(1, 'it must be at least 1').optional();

const aliases = z
  .array(
    z
      .string()
      .regex(
        /^[a-zA-Z][\w.-]{0,59}$/,
        'it must be a name of up to 60 letters, digits, dots, - and _',
      ),
    'it must be a list of names',
  )
  .max(MAX_ENTRIES, `it must have at most ${MAX_ENTRIES} entries`)
  .optional();
const parameterFields = {
  description: line,
  aliases,
  optional: flag.optional(),
  needs: byName(z.string(), flag).optional(),
};
const parameter = z.discriminatedUnion(
  'type',
  [
    z.strictObject({
      type: z.literal('boolean'),
      ...parameterFields,
      default: flag,
    }),
    z.strictObject({
      type: z.enum(['integer', 'number', 'duration']),
      ...parameterFields,
      default: number,
      minimum: number.optional(),
      maximum: number.optional(),
    }),
  ],
  "it must be an object whose 'type' field is 'boolean', 'integer', 'number' or 'duration'",
);
const parameterName = name(/^[a-z][a-zA-Z0-9_]{0,39}$/, 'letters, digits and _').refine(
  (text) => !PARAMETER_FIELDS.includes(text),
  'it must have another name, because this name is reserved for a strategy parameter',
);
const warmUp = `it must be from 0 to ${MAX_TIME_MICROS / 1000} milliseconds`;
const timeout = `it must be from 1 to ${MAX_TIME_MICROS / 1000} milliseconds`;

const fields = z.object({
  summary: line,
  parameters: byName(parameterName, parameter).optional(),
  presets: byName(
    name(/^[a-z][a-z0-9_-]{0,39}$/, 'lower case letters, digits, - and _'),
    byName(z.string(), z.unknown()),
  ).optional(),
  warmUp: z
    .number(warmUp)
    .min(0, warmUp)
    .max(MAX_TIME_MICROS / 1000, warmUp)
    .optional(),
  kinds: z
    .array(column, 'it must be a list of names')
    .min(1, 'it must have at least one entry')
    .max(MAX_ENTRIES, `it must have at most ${MAX_ENTRIES} entries`)
    .refine((kinds) => new Set(kinds).size === kinds.length, 'it must not list the same kind twice')
    .optional(),
  counters: byName(column, line).optional(),
  peakCounters: z
    .array(column, 'it must be a list of names')
    .max(MAX_ENTRIES, `it must have at most ${MAX_ENTRIES} entries`)
    .optional(),
  picks: flag.optional(),
  reportsDuplicates: flag.optional(),
  immutableMessages: flag.optional(),
  libraryLimits: z
    .strictObject(
      {
        library: line,
        itemBytes: number.min(1, 'it must be at least 1').optional(),
        streamTimeout: number
          .min(1, timeout)
          .max(MAX_TIME_MICROS / 1000, timeout)
          .optional(),
      },
      "it must be an object such as { library: 'mine', itemBytes: 65536 }",
    )
    .optional(),
  estimateCost: method('values').optional(),
  settle: method('values, given').optional(),
  start: method('node').optional(),
  publish: method('node, item'),
  receive: method('node, from, message'),
  timeout: method('node, timer').optional(),
  unreachable: method('node, peer').optional(),
  reachable: method('node, peer').optional(),
  leave: method('node').optional(),
  end: method('node').optional(),
  disposeState: method('state').optional(),
});

const membershipFields = fields.extend({
  membership: z.strictObject(
    {
      views: z.enum(['full', 'partial'], "it must be 'full' or 'partial'"),
      bytesPerMember: number.min(0, 'it must be at least 0').optional(),
      addresses: flag.optional(),
      supersedes: flag.optional(),
    },
    "it must be an object such as { views: 'full' }",
  ),
  mostItemBytes,
  tcpPresets: z
    .array(z.string('it must be the name of a preset'), 'it must be a list of names')
    .optional(),
  whenEnabled: byName(
    z.string(),
    fields
      .pick({ counters: true, peakCounters: true })
      .extend({ mostItemBytes, supersedes: flag.optional() })
      .strict(),
  ).optional(),
  defaults: method('values, preset').optional(),
  publish: fields.shape.publish.optional(),
});

/** Returns the names of the fields that the schema of such a protocol checks. */
export function listSchemaFields(protocol: TimedProtocol): string[] {
  return Object.keys((isMembership(protocol) ? membershipFields : fields).shape);
}

/** Creates the schema for a custom timed protocol, which is the default export of its file. */
export function createTimedProtocolSchema(code: unknown): z.ZodType {
  const { publish, membership } = toRecord(code);
  const hasViews = publish === undefined ? membership !== undefined : isMembership(code);
  return (hasViews ? membershipFields : fields).superRefine(
    ({ parameters = {}, presets = {} }, context) => {
      const check = (key: string, value: unknown, path: string[]) => {
        const message = Object.hasOwn(parameters, key)
          ? parameterProblem(parameters[key], value)
          : 'it must be the name of a parameter that the protocol declares';
        if (message !== null) context.addIssue({ code: 'custom', path, message });
      };
      const names = new Set([...PARAMETER_FIELDS, ...Object.keys(parameters)]);
      for (const [key, declaration] of Object.entries(parameters)) {
        check(key, declaration.default, ['parameters', key, 'default']);
        for (const alias of declaration.aliases ?? []) {
          const message = `"${alias}" is already used as a parameter name or as an alias`;
          if (names.has(alias))
            context.addIssue({ code: 'custom', path: ['parameters', key, 'aliases'], message });
          names.add(alias);
        }
      }
      for (const [preset, values] of Object.entries(presets)) {
        for (const [key, value] of Object.entries(values))
          check(key, value, ['presets', preset, key]);
      }
      const variants = (isMembership(code) && code.whenEnabled) || {};
      for (const key of Object.keys(variants).filter(
        (key) => parameters[key]?.type !== 'boolean',
      )) {
        const message = 'it must be the name of a boolean parameter';
        context.addIssue({ code: 'custom', path: ['whenEnabled', key], message });
      }
      const declared = [code as TimedProtocol, ...Object.values(variants)];
      const counters = declared.flatMap((part) => Object.keys(part?.counters ?? {}));
      for (const peak of declared.flatMap((part) => part?.peakCounters ?? [])) {
        const message = `"${peak}" must be one of the protocol's counters`;
        if (!counters.includes(peak))
          context.addIssue({ code: 'custom', path: ['peakCounters'], message });
      }
      checkDescription(code as TimedProtocol, counters, context);
    },
  );
}

/**
 * The keys that are allowed in the `when` conditions of a protocol's description, in addition to the protocol's
 * parameters and presets.
 */
const RUN_CONDITIONS = ['items', 'warmUp', 'loss', ...NODE_FAULTS, 'newAddress'];

/**
 * Validates a protocol's description, and adds a zod issue for each invalid field. Also adds an issue whenever the
 * description refers to a parameter, preset, counter or message kind that the protocol does not declare.
 */
function checkDescription(
  protocol: TimedProtocol,
  counters: readonly string[],
  context: z.RefinementCtx,
): void {
  const { data: description, error } = descriptionSchema.safeParse(findDescription(protocol) ?? {});
  for (const issue of error?.issues ?? [])
    context.addIssue({ ...issue, path: ['description', ...issue.path] });
  if (description === undefined) return;
  const checkNames = (named: object = {}, known: readonly string[], ...path: PropertyKey[]) => {
    for (const name of Object.keys(named).filter((name) => !known.includes(name))) {
      const message = `it must be one of ${known.join(', ') || 'the names that the protocol declares'}`;
      context.addIssue({ code: 'custom', path: ['description', ...path, name], message });
    }
  };
  const [parameters, presets] = (['parameters', 'presets'] as const).map((field) =>
    Object.keys(protocol[field] ?? {}),
  );
  const conditions = [...parameters, ...presets, ...RUN_CONDITIONS];
  if (typeof description.itemLabel === 'object')
    checkNames(description.itemLabel.when, conditions, 'itemLabel', 'when');
  checkNames(description.kindLabels, protocol.kinds ?? [], 'kindLabels');
  checkNames(description.outcomes, counters, 'outcomes');
  for (const [counter, { when }] of Object.entries(description.outcomes ?? {}))
    checkNames(when, conditions, 'outcomes', counter, 'when');
  checkNames(description.configs, presets, 'configs');
  for (const [preset, { keys }] of Object.entries(description.configs ?? {}))
    checkNames(keys, parameters, 'configs', preset, 'keys');
  for (const field of ['methods', 'caveats'] as const) {
    for (const [index, entry] of (description[field] ?? []).entries()) {
      if (typeof entry === 'string') continue;
      checkNames(entry.when, conditions, field, index, 'when');
    }
  }
}
