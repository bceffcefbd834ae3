/** Maximum length of a name in a drawn graph. */
const LONGEST = 24;

/** Truncates a node's name for a drawn graph. */
export function shortName(name: string): string {
  return name.length <= LONGEST ? name : `${name.slice(0, LONGEST - 1).toWellFormed()}…`;
}
