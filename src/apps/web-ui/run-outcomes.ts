/** Converts a run's outcomes to and from the protobuf message Run, which the server writes and the web UI reads. */
import { type MessageInitShape, ScalarType } from '@bufbuild/protobuf';
import { type Run, RunSchema } from '../../base/gen/gossip/v1/simulation_pb.ts';
import { OUTCOMES, type OutcomeName } from '../../simulator/record/outcomes.ts';

/**
 * The field descriptors of the protobuf message Run, by outcome name. An outcome that has no field of its own is stored
 * in the message's map `outcomes`.
 */
const FIELDS = new Map(
  RunSchema.fields.map((field) => [field.name === 'rounds' ? 'num_rounds' : field.name, field]),
);

/** Converts the outcomes in a run's row to the fields of a Run message. */
export function outcomeFields(
  row: { readonly [Name in OutcomeName]?: number | null },
): MessageInitShape<typeof RunSchema> {
  const outcomes: Record<string, number> = {};
  const fields: Record<string, number | bigint> = {};
  for (const { name } of OUTCOMES) {
    const value = row[name] ?? null;
    if (value === null) continue;
    const field = FIELDS.get(name);
    if (field === undefined) outcomes[name] = value;
    else if (field.scalar === ScalarType.UINT64) fields[field.localName] = BigInt(value);
    else if (field.scalar === ScalarType.UINT32)
      fields[field.localName] = Math.min(value, 2 ** 32 - 1);
    else fields[field.localName] = value;
  }
  return Object.assign(fields, { outcomes });
}

/**
 * Returns the value of an outcome in a run. Returns null if the outcome does not apply to the run, or if the run ended
 * before the outcome could be measured.
 */
export function outcomeIn(run: Run, name: OutcomeName): number | null {
  const field = FIELDS.get(name);
  const value = run.outcomes[name] ?? (field && run[field.localName as keyof Run]);
  return value === undefined ? null : Number(value);
}
