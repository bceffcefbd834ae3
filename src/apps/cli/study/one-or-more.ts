import { z } from 'zod';

/**
 * Returns the schema of a field that takes one value or a list. Its output is always a list.
 *
 * @param shorthand the field of an item that a plain text sets
 */
export function oneOrMore<T>(
  item: z.ZodType<T>,
  shorthand?: string,
): z.ZodType<readonly T[], unknown> {
  const schema = z.unknown().transform((value, context): T[] => {
    const isList = Array.isArray(value);
    const items: readonly unknown[] = isList ? value : [value];
    if (items.length === 0) context.addIssue('the list is empty: add at least one item');
    if (items.length > LONGEST) context.addIssue(`it has more than ${LONGEST} items`);
    return items.slice(0, LONGEST).flatMap((one, index) => {
      const whole = typeof one === 'string' && shorthand !== undefined ? { [shorthand]: one } : one;
      const { success, data, error } = item.safeParse(whole);
      if (success) return [data];
      for (const issue of error.issues) {
        const path = [...(isList ? [index] : []), ...(whole === one ? issue.path : [])];
        context.issues.push({ ...issue, path, input: whole } as z.core.$ZodRawIssue);
      }
      return [];
    });
  });
  // Messages about unknown fields use this to find the known ones.
  return Object.assign(schema, { unwrap: () => item });
}

const LONGEST = 1000;
