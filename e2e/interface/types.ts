/**
 * Lists the shape of every type that a program can reach from the package's exports, one line for each place:
 *
 *     gossip/strategies type Learning.picks? = "highest"
 *     gossip/strategies type Learning.numbers = {neighbor, node, told}
 *
 * A line holds all that must not change: the members of a union, the required fields of an object, and the number of
 * required arguments. So it is gone from the list once one of these grows. An optional field or argument only adds a line.
 */
import type { TypeAliasDeclaration } from 'typescript/ast';
import {
  API,
  type Checker,
  type Signature,
  SymbolFlags,
  type Type,
  TypeFlags,
  type Symbol as TypeSymbol,
} from 'typescript/sync';
import { findEntryPoints } from './exports.ts';

/** A type, and the path by which a program reaches it. */
interface Place {
  readonly path: string;
  readonly type: Type;
  readonly isExport?: boolean;
  /** For an exported type, the number of type arguments that it requires. */
  readonly typeArguments?: number;
  /** Whether an exported function returns it. Only Gossip builds such an object, so it may gain required fields. */
  readonly isResult?: boolean;
  /** Identifies a field that other types may inherit. Absent for the fields of exports, which are always listed. */
  readonly field?: string;
}

/**
 * Lists the types of the package in a folder. A type or field that many paths reach is listed only below the first.
 *
 * @param promised the lines of earlier lists. Those that still hold are returned too, because a new export can change which
 * path is the first
 */
export function listTypes(folder: string, promised: readonly string[]): string[] {
  // Browsers get the same types as Node, or some of them.
  const entries = findEntryPoints(folder).filter(({ platform }) => platform === '');
  const api = new API({ cwd: folder });
  try {
    const files = entries.map(({ file }) => file);
    const program = api.createProgram(files, {
      strict: true,
      exactOptionalPropertyTypes: true,
      types: ['node'],
    });
    const { checker } = program.getProject();
    const exported = entries.flatMap(({ specifier, file }) => {
      const module = checker.getSymbolAtLocation(program.getSourceFile(file)!)!;
      return listExported(checker, module, specifier);
    });
    const followed = new Set(walk(checker, exported, promised));
    const kept = promised.filter((line) => followed.has(line));
    return [...new Set([...walk(checker, exported, []), ...kept])];
  } finally {
    api.close();
  }
}

/** Describes the places below the exports, breadth first. Repeats a type or field only on the paths of `promised`. */
function walk(checker: Checker, exported: readonly Place[], promised: readonly string[]): string[] {
  const paths = new Set(promised.map((line) => line.split(' = ')[0]));
  const parents = new Set([...paths].flatMap(listParents));
  const seen = new Set<number | string>();
  const queue = [...exported];
  const lines: string[] = [];
  for (const place of queue) {
    const { path, type, field, isResult, typeArguments } = place;
    if (field !== undefined && seen.has(field) && !paths.has(path)) continue;
    if (field !== undefined) seen.add(field);
    lines.push(`${path} = ${describe(checker, type, isResult)}`);
    if (typeArguments !== undefined) lines.push(`${path}<> = ${typeArguments} required`);
    if (seen.has(type.id) && !parents.has(path)) continue;
    seen.add(type.id);
    queue.push(...listParts(checker, place));
  }
  return lines;
}

/** The path of a part continues that of its parent with one of `.(<[`. */
function listParents(path: string): string[] {
  return Array.from(path.matchAll(/[.(<[]/g), ({ index }) => path.slice(0, index));
}

function listExported(checker: Checker, module: TypeSymbol, prefix: string): Place[] {
  return checker.getExportsOfModule(module).flatMap((exported): Place[] => {
    const { name, flags } = exported;
    const symbol = flags & SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported;
    if (symbol.flags & SymbolFlags.ValueModule)
      return listExported(checker, symbol, `${prefix} ${name}`);
    const places: Place[] = [];
    if (symbol.flags & SymbolFlags.Type) {
      const type = checker.getDeclaredTypeOfSymbol(symbol);
      const typeArguments = countTypeArguments(symbol);
      places.push({ path: `${prefix} type ${name}`, type, isExport: true, typeArguments });
    }
    if (symbol.flags & SymbolFlags.Value) {
      const type = checker.getTypeOfSymbol(symbol);
      places.push({ path: `${prefix} ${name}`, type, isExport: true });
    }
    return places;
  });
}

function countTypeArguments({ declarations }: TypeSymbol): number {
  const declared = declarations.map((handle) => handle.resolve() as TypeAliasDeclaration);
  const parameters = declared.flatMap(({ typeParameters = [] }) => [...typeParameters]);
  return parameters.filter(({ defaultType }) => defaultType === undefined).length;
}

/** Describes a type without its parts, and without our own names, which may change. */
function describe(checker: Checker, type: Type, isResult = false): string {
  if (type.isUnionType()) {
    const members = type.getTypes().map((member) => describe(checker, member, isResult));
    return members.sort().join(' | ').replace('false | true', 'boolean');
  }
  if (type.isLiteralType()) return JSON.stringify(type.value);
  if (type.isIntrinsicType() || type.isTemplateLiteralType()) return checker.typeToString(type);
  if (!isStructured(type)) return 'generic';
  if (checker.isTupleType(type)) return `[${listTypeArguments(checker, type).length} entries]`;
  const fields = listOwnFields(type);
  if (isForeign(type) && fields.length === 0) return nameOf(type)!.name;
  if (fields.length === 0 && listSignatures(type).length > 0) return 'function';
  const required = isResult ? [] : fields.filter((field) => !isOptional(field));
  const names = required.map((field) => {
    // Such a field tells the members of a union apart.
    const value = checker.getTypeOfSymbol(field);
    return value.isStringLiteralType() ? `${field.name}: "${value.value}"` : field.name;
  });
  return `{${names.sort().join(', ')}}`;
}

function listParts(checker: Checker, place: Place): Place[] {
  const { path, type, isExport, isResult } = place;
  if (type.isUnionType()) {
    const members = type.getTypes().filter(isStructured);
    if (members.length === 1) return listParts(checker, { ...place, type: members[0] });
    return members.map((member) => ({
      path: `${path}<${describe(checker, member, isResult)}>`,
      type: member,
      isResult,
    }));
  }
  if (type.isTypeParameter() || type.isConditionalType()) {
    const bound = checker.getBaseConstraintOfType(type);
    return bound ? [{ path: `${path}<bound>`, type: bound, isResult }] : [];
  }
  // In the type of a schema, even an optional field is a required one.
  if (!isStructured(type) || type.getProperty('_zod')) return [];
  const fields = listOwnFields(type);
  if (checker.isTupleType(type) || (isForeign(type) && fields.length === 0))
    return listTypeArguments(checker, type).map((argument, index) => ({
      path: `${path}<${index}>`,
      type: argument,
      isResult: isResult && nameOf(type)?.name === 'Promise',
    }));
  return [
    ...fields.map((field) => {
      const step = `.${field.name}${isOptional(field) ? '?' : ''}`;
      const value = checker.getNonMissingTypeOfSymbol(field);
      const key = `${field.declarations[0]?.path}:${field.declarations[0]?.index}${step}:${value.id}`;
      return { path: path + step, type: value, field: isExport ? undefined : key };
    }),
    ...type.getIndexInfos().map(({ keyType, valueType }) => ({
      path: `${path}[${describe(checker, keyType)}]`,
      type: valueType,
    })),
    ...listSignatures(type).flatMap((signature) =>
      listSignatureParts(checker, signature, path, isExport && !path.includes(' type ')),
    ),
  ];
}

function listSignatureParts(
  checker: Checker,
  signature: Signature,
  path: string,
  isResult?: boolean,
): Place[] {
  const parameters = signature.getParameters();
  const required = parameters.filter(
    ({ valueDeclaration }) => !checker.isOptionalParameter(valueDeclaration!.resolve() as never),
  );
  const call = `${path}(${signature.isConstruct ? 'new, ' : ''}${required.length} required)`;
  return [
    { path: `${call}.result`, type: signature.getReturnType(), isResult },
    ...parameters.map((parameter, index) => ({
      path: `${call}.${index}`,
      type: checker.getTypeOfSymbol(parameter),
    })),
  ];
}

function listSignatures(type: Type): Signature[] {
  return [...type.getCallSignatures(), ...type.getConstructSignatures()];
}

function listTypeArguments(checker: Checker, type: Type): readonly Type[] {
  return type.isTypeReference() ? checker.getTypeArguments(type) : type.getAliasTypeArguments();
}

/** Leaves out the fields that a library declares, such as the methods of arrays: an update of it may add some. */
function listOwnFields(type: Type): TypeSymbol[] {
  return type.getProperties().filter((field) => !isFromLibrary(field));
}

function isForeign(type: Type): boolean {
  // `Record` and `Readonly` only spell our own types, and so does the `Message` of an empty protobuf message.
  if (type.isMappedType() || type.getProperty('$typeName')) return false;
  const name = nameOf(type);
  return name !== undefined && isFromLibrary(name);
}

function nameOf(type: Type): TypeSymbol | undefined {
  return type.getAliasSymbol() ?? type.getSymbol();
}

function isFromLibrary({ declarations }: TypeSymbol): boolean {
  return declarations.some(({ path }) => /\/node_modules\/|^bundled:/.test(path));
}

function isStructured({ flags }: Type): boolean {
  return (flags & (TypeFlags.Object | TypeFlags.Intersection)) !== 0;
}

function isOptional({ flags }: TypeSymbol): boolean {
  return (flags & SymbolFlags.Optional) !== 0;
}
