/** The one order in which conclusions compete for a headline. */

/** How much a sentence would change a decision, from most to least. */
const PRECEDENCES = [
  // The runs do not support a conclusion.
  'objection',
  // A failure that tells the rows apart, whereas the outcome in question does not.
  'decisive',
  // The direct answer to the question, even if that is a tie.
  'answer',
  // No row has a value, which an objection before it already implies.
  'no answer',
  // A fact without which the answer would mislead.
  'restriction',
  'failure',
  'caveat',
  // The answer may not hold beyond the seed or the start of these runs.
  'scope',
  // A further significant difference, such as another winner under other conditions.
  'difference',
  'cost',
  // A failure in a few runs, which may be chance.
  'doubt',
  // How the winner fares, and what it asks of the nodes.
  'description',
  'tie',
  'detail',
] as const;

/** A place in that order. */
export type Precedence = (typeof PRECEDENCES)[number];

/** A headline shortens its first sentence rather than leave out a second one with such a precedence. */
export const ESSENTIAL: readonly Precedence[] = [
  'objection',
  'decisive',
  'answer',
  'restriction',
  'failure',
  'scope',
];

/** Orders findings or conclusions, the most important first. */
export function byPrecedence(
  first: { readonly precedence: Precedence },
  other: { readonly precedence: Precedence },
): number {
  return PRECEDENCES.indexOf(first.precedence) - PRECEDENCES.indexOf(other.precedence);
}
