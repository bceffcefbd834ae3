/** Returns the text with examples that ends the help of a command, for `addHelpText('after', …)`. */
export function formatExamples(...commandLines: readonly string[]): string {
  return ['\nExamples:', ...commandLines].join('\n  ');
}
