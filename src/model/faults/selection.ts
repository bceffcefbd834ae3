/** The syntax that selects nodes by an attribute or by name: `class=home`, `name=ann+bob`, `region!=east-us`. */

/** Maximum length of a selection. */
export const MAX_SELECTION_LENGTH = 10_000;

/** A selection in its parts. */
export interface ParsedSelection {
  /** A node attribute, or `name` for the names of the nodes. */
  readonly attribute: string;
  /** One value, or several with plus signs between them. A value may have plus signs too, so only a graph can split them. */
  readonly values: string;
  /** Whether it selects the nodes that have none of the values. */
  readonly isNegated: boolean;
}

/** Returns the parts of a selection; null if the text is none. */
export function parseSelection(text: string): ParsedSelection | null {
  const [, attribute, operator, values] = /^([^=!]+)(!?=)([^=].*)$/s.exec(text) ?? [];
  if (attribute === undefined) return null;
  return { attribute: attribute.trim(), values: values.trim(), isNegated: operator === '!=' };
}
