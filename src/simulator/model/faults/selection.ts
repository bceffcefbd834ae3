/** The syntax that selects nodes by an attribute or by name: `class=home`, `name=ann+bob`, `region!=east-us`. */

/** Maximum length of a selection. */
export const MAX_SELECTION_LENGTH = 10_000;

/** A parsed node selection. */
export interface ParsedSelection {
  /** A node attribute, or `name` for the names of the nodes. */
  readonly attribute: string;
  /**
   * One value, or several joined with `+`. A value can itself contain `+`, so the string can only be split once the
   * graph's actual values are known.
   */
  readonly values: string;
  /** Whether the selection matches the nodes that have none of the values (`!=`). */
  readonly isNegated: boolean;
}

/** Parses a selection. Returns null if the string is not a valid selection. */
export function parseSelection(text: string): ParsedSelection | null {
  const [, attribute, operator, values] = /^([^=!]+)(!?=)([^=].*)$/s.exec(text) ?? [];
  if (attribute === undefined) return null;
  return { attribute: attribute.trim(), values: values.trim(), isNegated: operator === '!=' };
}
