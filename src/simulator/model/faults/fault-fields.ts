/** The schemas of values and fields from which fault-spec.ts builds the kinds of faults. */

import * as z from 'zod';
import { amountIn, amountProblem } from '../../../base/schema/amount.ts';
import { orOne } from '../../../base/schema/index.ts';
import { amountText, parseAmount } from '../../../base/schema/units.ts';
import { formatCount } from '../../../base/text/index.ts';
import { describePart } from '../setting-parts.ts';
import { MAX_TIME_MICROS } from '../time/settings.ts';
import { formatShare, formatTime } from './fault-phrases.ts';
import { MAX_SELECTION_LENGTH, parseSelection } from './selection.ts';
import { DEFAULT_GRACE } from './settings.ts';

const MAX_TEXT_LENGTH = 1000;
const MAX_LIST_LENGTH = 1000;
const MAX_ROUND = 1_000_000_000;
/** The id of a node or a community, written as a number or a string. */
export const name = z.union([z.int().min(0), z.string().max(MAX_TEXT_LENGTH)]).transform(String);
/** The schema of the number of a round. */
export const round = z.int().min(1).max(MAX_ROUND);

const numberSchemas = new WeakMap<z.core.$ZodType, z.ZodNumber>();

/**
 * Returns a schema that accepts either a number of rounds or a duration of at least `min` microseconds. Durations are
 * normalized with `amountText`.
 */
function orDuration(rounds: z.ZodNumber, min: number) {
  const either = z.union(
    [rounds, z.string().max(MAX_TEXT_LENGTH)],
    `it must be ${rounds.isInt ? 'an integer' : 'a number'} of rounds, or a duration such as 30s`,
  );
  numberSchemas.set(either, rounds);
  return either.transform((input, context) => {
    if (typeof input === 'number') return input;
    const message = amountProblem(input, 'duration', { least: min, most: MAX_TIME_MICROS });
    if (message === null) return amountText(parseAmount(input, 'duration')!, 'duration');
    context.issues.push({ code: 'custom', input, message });
    return z.NEVER;
  });
}

/**
 * Takes the schema of a field that accepts either a number or a text with a unit, and returns the part that validates
 * the number. Returns undefined for any other field.
 */
export function findNumberSchema(field: z.core.$ZodType): z.ZodNumber | undefined {
  return numberSchemas.get(field instanceof z.ZodPipe ? field.in : field);
}

/** The schema of a point in a run: a round, or a time. */
export const moment = orDuration(
  z
    .int()
    .min(1, 'rounds are numbered from 1; for the start of a timed simulation, write 0s')
    .max(MAX_ROUND),
  0,
);
/**
 * The schema of how long a fault lasts. Very short lengths are rejected, because a run would then consist almost
 * entirely of fault events.
 */
export const length = orDuration(z.number().min(0.1).max(MAX_ROUND), 1000);

/** The schema of a time that cannot be given in rounds. */
export const duration = amountIn('duration', { least: 0, most: MAX_TIME_MICROS });
/** Like `duration`, but at least 1ms. */
export const durationAbove0 = amountIn('duration', { least: 1000, most: MAX_TIME_MICROS });

/** Returns the schema of a node selection such as `class=home`. The keyword `word`, if given, is also accepted. */
export function selectionText(word?: string) {
  return z
    .string()
    .max(MAX_SELECTION_LENGTH)
    .refine(
      (text) => text === word || parseSelection(text) !== null,
      `it must be attribute=value, such as class=home or name=ann+bob${word ? `, or the value "${word}"` : ''}`,
    );
}

/**
 * Returns the fields that select which nodes a fault affects. Exactly one must be set, unless the fault affects all
 * nodes by default. If `where` is set, planning later sets `count` too, to the number of matching nodes.
 *
 * @param verb what the nodes do, for labels such as "Share of nodes that crash"
 */
export function selection(verb: string) {
  return {
    share: describePart(z.number().gt(0).max(1).optional(), {
      help: 'share of nodes affected, above 0 and at most 1; the nodes are drawn at random for each run',
      label: `Share of nodes that ${verb}`,
      hint: 'Use this instead of a number. For example, 0.1 means 10 %.',
      phrase: (share) => `of ${formatShare(share)}`,
    }),
    count: describePart(z.int().min(1).optional(), {
      help: 'number of nodes affected; the nodes are drawn at random for each run',
      label: `Number of nodes that ${verb}`,
      hint: 'Each run selects a new random set of nodes.',
      phrase: (count) => `of ${formatCount(count, 'node')}`,
    }),
    nodes: describePart(orOne(z.array(name).min(1).max(MAX_LIST_LENGTH)).optional(), {
      help: 'the affected nodes, by id or name',
      phrase: (nodes) => `of node${nodes.length === 1 ? '' : 's'} ${nodes.join(' ')}`,
    }),
    where: describePart(selectionText().optional(), {
      help: 'the affected nodes, by attribute, such as class=home or region=east-us+west-europe; != inverts the selection',
      label: `Nodes that ${verb}, by attribute`,
      hint: 'Use this instead of a number. For example, class=home or region=east-us.',
      phrase: (where) => `with ${where}`,
    }),
  };
}

/** Returns the schema of the distribution of the random time for which a node is in a state, such as "up". */
export function lengths(state: string) {
  return z.strictObject({
    mean: describePart(length, {
      help: 'mean length, in rounds or as a duration',
      label: `Mean time ${state}`,
      hint: `How long a node is ${state} each time, on average.`,
    }),
    distribution: describePart(
      z.enum(['exponential', 'weibull', 'pareto']).default('exponential'),
      {
        help: 'distribution of the lengths',
        label: `Distribution of the time ${state}`,
        hint: 'Determines how much the durations vary. The Pareto distribution produces a few very long durations.',
      },
    ),
    shape: describePart(z.number().min(0.5).max(100).optional(), {
      help: 'shape parameter of a Weibull distribution (at least 0.5) or of a Pareto distribution (at least 1.1)',
      label: `Shape for the time ${state}`,
    }),
  });
}

/** Returns the field that says whether nodes lose their state while they are down. */
export function amnesia(label: string) {
  return describePart(z.boolean().default(false), {
    help: 'nodes come back with their start value, instead of their last state',
    label,
    phrase: () => 'with amnesia',
  });
}

/** Returns the field for the grace period of nodes that leave. */
export function grace(label: string) {
  return describePart(duration.optional(), {
    help: `how long a node keeps running after it has begun to leave (default: ${DEFAULT_GRACE})`,
    label,
    phrase: (time) => `(grace ${formatTime(time)})`,
  });
}

const BATCH_PROBLEM = 'it must be a number of nodes, or a whole percentage from 1% to 100%';
/** The schema of the size of a batch: a number of nodes, or a percentage. */
export const batch = z.union(
  [
    z.int().min(1),
    z
      .string()
      .max(4, BATCH_PROBLEM)
      .regex(/^([1-9][0-9]?|100)%$/, BATCH_PROBLEM),
  ],
  BATCH_PROBLEM,
);
numberSchemas.set(batch, batch.options[0]);

/** Returns the field that says which address a node has when it starts again. */
export function address(label: string) {
  return describePart(z.enum(['same', 'new']).optional(), {
    help: 'whether a node starts again with the same network address or with a new one, as a pod does (default: same)',
    label,
    phrase: (which) => `(${which} address)`,
  });
}
