import type { Wish } from './game.ts';

/** Returns the commands that play a wish in a terminal. Its sides may differ only in their algorithm. */
export function commandsOf({ graph, sides }: Wish): string {
  const { seed, repetitions, algorithm: _, ...options } = sides[0].options;
  const algorithms = sides.map((side) => side.options.algorithm).join(',');
  const all = { algorithm: algorithms, ...options, repetitions, seed };
  return [
    `gossip generate ${graph.family}${flags(graph.parameters)} --seed ${graph.seed} --output graph.yaml`,
    `gossip run graph.yaml${flags(all)}`,
  ].join('\n');
}

function flags(values: Readonly<Record<string, unknown>>): string {
  return Object.entries(values)
    .map(
      ([name, value]) => ` --${name.replace(/[A-Z]/g, (one) => `-${one.toLowerCase()}`)} ${value}`,
    )
    .join('');
}
