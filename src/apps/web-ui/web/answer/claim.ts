/** Matches up to the first colon or semicolon that ends a clause, skipping what is in quotes or parentheses. */
const CLAIM = /^(?:"[^"]*"|\([^)]*\)|[^"(])*?[:;](?= )/;

/**
 * Splits a sentence into its claim and the numbers and caveats that follow it, so that only the claim is emphasized.
 * The two parts together are always the whole sentence.
 */
export function splitClaim(sentence: string): [claim: string, evidence: string] {
  const claim = CLAIM.exec(sentence)?.[0] ?? sentence;
  return [claim, sentence.slice(claim.length)];
}
