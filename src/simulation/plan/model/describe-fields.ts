/** Returns the fields of a spec as text, such as "loss 0.05, crash (share 0.1, at 5)". Leaves out false and absent ones. */
export function describeFields(fields: object): string {
  return Object.entries(fields)
    .filter(([, value]) => value !== undefined && value !== false)
    .map(([name, value]) => {
      const isGroup = typeof value === 'object' && !Array.isArray(value);
      return `${name} ${isGroup ? `(${describeFields(value)})` : [value].flat().join(' ')}`;
    })
    .join(', ');
}
