import type { GraphSource } from './source.ts';

/** Returns a source of which a Simulation uses these numeric node attributes, in any order; the same one if possible. */
export function useAttributes(source: GraphSource, names: Iterable<string>): GraphSource {
  const { usedAttributes: before, ...rest } = source;
  const used = [...new Set(names)].sort();
  if (used.length > 0) return { ...rest, usedAttributes: used };
  return before === undefined ? source : rest;
}

/** Returns the values of the used node attributes as texts such as 0.5,1,0.25, by name. */
export function usedTexts({ usedAttributes = [], numericAttributes }: GraphSource) {
  return Object.fromEntries(
    usedAttributes.map((name) => [name, String(numericAttributes?.get(name) ?? '')]),
  );
}
