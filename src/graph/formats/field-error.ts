import type { z } from 'zod';
import { type GossipError, inputError, MAX_ERRORS, type Place } from '../../base/errors/index.ts';
import { nearest } from '../../base/text/index.ts';

/** Returns the line of a field in its file, if known. */
export type Locate = (path: (string | number)[]) => number | undefined;

type Path = readonly PropertyKey[];

/** Returns the file, line and name of a field. If the field is missing, uses the line of its parent. */
export function locateField(file: string, path: Path, locate: Locate): Place {
  let line: number | undefined;
  for (let length = path.length; length >= 0 && line === undefined; length--) {
    line = locate(path.slice(0, length) as (string | number)[]);
  }
  return { file, line, field: path.length === 0 ? undefined : formatFieldPath(path) };
}

/** Formats a path such as "spec.adjacencyList[3]". */
function formatFieldPath(path: Path): string {
  let field = '';
  for (const key of path) {
    if (typeof key === 'number') field += `[${key}]`;
    else field += field === '' ? String(key) : `.${String(key)}`;
  }
  return field;
}

/**
 * Creates the error for a resource that does not match its schema. Unknown fields are reported first, and for each the
 * message suggests the most similar known field. Invalid fields come next. The first problem becomes the error's
 * message, and the remaining problems go in its `others` property.
 */
export function fieldError(
  schema: z.ZodType,
  error: z.ZodError,
  value: unknown,
  file: string,
  locate: Locate,
): GossipError {
  const isUnknown = ({ code }: Issue) => code === 'unrecognized_keys';
  const ordered = [...error.issues.filter(isUnknown), ...error.issues.filter((i) => !isUnknown(i))];
  const [first, ...others] = ordered
    .flatMap((issue) => describeIssue(schema, issue, value))
    .slice(0, MAX_ERRORS)
    .map(({ path, text }) => ({ text, place: locateField(file, path, locate) }));
  return inputError(first.text, {
    place: first.place,
    others: others.map(({ text, place }) => inputError(text, { place })),
  });
}

type Issue = z.ZodError['issues'][number];

/** Returns the fields that an issue is about, and the problem with each. */
function describeIssue(
  schema: z.ZodType,
  issue: Issue,
  value: unknown,
): { path: PropertyKey[]; text: string }[] {
  const path: PropertyKey[] = [];
  let found = value;
  for (const key of issue.path) {
    // If the schema has wrapped a single value in a list, the path contains a list index but the input has no list
    // there. Skip that index.
    if (typeof key === 'number' && !Array.isArray(found)) continue;
    path.push(key);
    found = (found as Record<PropertyKey, unknown>)?.[key];
  }
  if (issue.code === 'unrecognized_keys') {
    const known = fieldsAt(schema, path);
    const formatSuggestion = (key: string) => {
      const near = nearest(key, known);
      const all = known.length === 0 ? '' : ` Known fields: ${known.join(', ')}`;
      return near === null ? `.${all}` : `: did you mean ${near}?${all}`;
    };
    return issue.keys.slice(0, MAX_ERRORS).map((key) => ({
      path: [...path, key],
      text: `unknown field${formatSuggestion(key)}`,
    }));
  }
  if (found === undefined) return [{ path, text: 'this field is missing' }];
  if (found === null) return [{ path, text: 'this field is empty' }];
  const quotes =
    issue.code === 'invalid_type' && issue.expected === 'string' && typeof found !== 'object'
      ? `: put ${String(found)} in quotes`
      : '';
  return [{ path, text: `${issue.message}${quotes}` }];
}

/** Returns the field names of the object schema at a path, or an empty list if that schema is not an object. */
function fieldsAt(schema: z.ZodType, path: Path): string[] {
  let at = schema as {
    shape?: Record<PropertyKey, z.ZodType>;
    unwrap?: () => z.ZodType;
    out?: z.ZodType;
  };
  for (const key of [...path, null]) {
    while (at?.unwrap ?? at?.out) at = (at.unwrap?.() ?? at.out) as typeof at;
    // Unwrapping an array schema already yields its item schema, so numeric keys are skipped.
    if (key !== null && typeof key !== 'number') at = at?.shape?.[key] as typeof at;
  }
  return Object.keys(at?.shape ?? {});
}
