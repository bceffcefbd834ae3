import {
  create,
  type DescField,
  type DescMessage,
  type MessageInitShape,
  type MessageShape,
  ScalarType,
} from '@bufbuild/protobuf';
import fc from 'fast-check';

/** Returns messages of a type with any fields, including nested messages. */
export function anyMessage<D extends DescMessage>(
  schema: D,
  depth = 3,
): fc.Arbitrary<MessageShape<D>> {
  const members = schema.members.map((member) => [
    member.localName,
    member.kind === 'field'
      ? valuesOf(member, depth)
      : fc.oneof(
          ...member.fields.map((field) =>
            valuesOf(field, depth).map((value) => ({ case: field.localName, value })),
          ),
        ),
  ]);
  return fc
    .record(Object.fromEntries(members), { requiredKeys: [] })
    .map((fields) => create(schema, fields as MessageInitShape<D>));
}

function valuesOf(field: DescField, depth: number): fc.Arbitrary<unknown> {
  switch (field.fieldKind) {
    case 'scalar':
      return scalarOf(field.scalar);
    case 'enum':
      return fc.integer({ min: -1, max: 9 });
    case 'message':
      return depth === 0 ? fc.constant(undefined) : anyMessage(field.message, depth - 1);
    case 'map':
      return field.mapKind === 'scalar' && field.mapKey === ScalarType.STRING
        ? fc.dictionary(
            fc.oneof(fc.constantFrom('a', 'b', '__proto__'), fc.string()),
            scalarOf(field.scalar),
            { maxKeys: 3 },
          )
        : fc.constant({});
    case 'list': {
      if (field.listKind === 'message' && depth === 0) return fc.constant([]);
      const element =
        field.listKind === 'message'
          ? anyMessage(field.message, depth - 1)
          : field.listKind === 'enum'
            ? fc.nat(9)
            : scalarOf(field.scalar);
      return fc.array(element, { maxLength: 8 });
    }
  }
}

function scalarOf(type: ScalarType): fc.Arbitrary<unknown> {
  switch (type) {
    case ScalarType.BOOL:
      return fc.boolean();
    case ScalarType.STRING:
      return fc.oneof(
        fc.string({ unit: 'binary' }),
        fc.constantFrom('karate', '../..', '127.0.0.1:9'),
      );
    case ScalarType.BYTES:
      return fc.uint8Array({ maxLength: 100 });
    case ScalarType.DOUBLE:
      return fc.double();
    case ScalarType.FLOAT:
      return fc.float();
    case ScalarType.INT64:
    case ScalarType.SINT64:
    case ScalarType.SFIXED64:
      return fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n });
    case ScalarType.UINT64:
    case ScalarType.FIXED64:
      return fc.bigInt({ min: 0n, max: 2n ** 64n - 1n });
    case ScalarType.UINT32:
    case ScalarType.FIXED32:
      return fc.oneof(fc.nat(9), fc.integer({ min: 0, max: 2 ** 32 - 1 }));
    default:
      return fc.integer();
  }
}
