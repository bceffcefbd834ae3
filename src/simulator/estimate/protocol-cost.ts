/** Reads the costs that timed protocols declare, either for a plan or for a built-in protocol named in a spec. */
import * as z from 'zod';
import { inputError } from '../../base/errors/index.ts';
import type { ProtocolCost } from '../model/protocols/cost.ts';
import { parseTimedValues, presetValues } from '../model/protocols/timed-parameters.ts';
import { isTimedProtocol, type TimedProtocol } from '../model/protocols/timed-protocol.ts';
import type { SimulationPlan } from '../plan/plan.ts';
import { ADDED_PARAMETERS } from '../plan/rules.ts';

const RULE = 'it must be a non-negative number';
const amount = z.number(RULE).min(0, RULE);
const copies = z.custom<number>((value) => typeof value === 'number' && value >= 0, RULE);
const schema: z.ZodType<ProtocolCost> = z.strictObject({
  heap: z
    .strictObject({
      node: amount,
      peer: amount,
      busy: amount,
      item: amount,
      link: amount,
      overlap: amount,
    })
    .partial()
    .required({ node: true })
    .optional(),
  externalBytes: amount.optional(),
  cpu: z.strictObject({ load: amount.optional(), start: amount, event: amount }).optional(),
  cacheTime: amount.optional(),
  keepsObjects: z.boolean('it must be true or false').optional(),
  minCopies: copies.optional(),
  maxCopies: copies.optional(),
  onFullViews: z.strictObject({ bytes: amount, waiting: amount }).optional(),
  probeInterval: amount.positive('it must be above 0').optional(),
  calmBytesPerMember: amount.optional(),
  digests: z.strictObject({ exchanges: amount, maxMembers: amount.optional() }).optional(),
});

/**
 * Returns the cost that a plan's protocol declares for an execution, or an empty object if it declares none.
 *
 * @throws GossipError `input` if `estimateCost` throws or returns an invalid result
 */
export function declaredCost(
  { protocol: loaded, executions }: SimulationPlan,
  execution = 0,
): ProtocolCost {
  const { protocol, file } = loaded;
  if (!isTimedProtocol(protocol) || protocol.estimateCost === undefined) return {};
  const values = parseTimedValues(protocol, { ...ADDED_PARAMETERS, ...executions[execution] });
  let cost: unknown;
  try {
    cost = protocol.estimateCost(values);
  } catch (cause) {
    throw inputError(`${file}: estimateCost threw ${cause}`, { cause });
  }
  const { data, error } = schema.safeParse(cost);
  if (error === undefined) return data;
  const [{ path, message }] = error.issues;
  throw inputError(
    `${file}: estimateCost returned an invalid ${path.join('.') || 'cost'}: ${message}`,
  );
}

/** Returns the cost of a built-in protocol with its default parameters, or with those of a preset. */
export function defaultCost(protocol: TimedProtocol, preset?: string): ProtocolCost {
  return protocol.estimateCost?.(presetValues(protocol, preset)) ?? {};
}
