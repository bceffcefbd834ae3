/** Returns a name as one line, shortened in the middle, because names often differ only at their ends. */
export function shortenName(name: string, maxLength: number): string {
  const characters = [...name.normalize().replace(/[\s\p{Cc}]+/gu, ' ')];
  if (characters.length <= maxLength) return characters.join('');
  const kept = Math.max(0, maxLength - 1);
  const head = characters.slice(0, Math.floor(kept / 2));
  const tail = characters.slice(characters.length - Math.ceil(kept / 2));
  return `${head.join('')}…${tail.join('')}`;
}
