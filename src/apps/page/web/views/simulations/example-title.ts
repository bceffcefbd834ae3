/** Returns the title of an example's simulation: "default memory" for "karate-default-memory.yaml" of karate. */
export function exampleTitle(file: string, example: string): string {
  const stem = file.replace(/\.[a-z]+$/i, '');
  const own = stem.startsWith(`${example}-`) ? stem.slice(example.length + 1) : stem;
  return own.replaceAll(/[-_]+/g, ' ');
}
