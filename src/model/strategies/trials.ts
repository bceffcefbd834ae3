import { type ExampleNode, exampleNodes } from './example_nodes.ts';
import { zodOfParameter } from './parameters.ts';
import type { ParameterSchema, Parameters, Strategy } from './strategy.ts';

/** One node and one set of parameters to weigh it with. */
export interface Trial {
  /** Describes the node and the parameters. */
  readonly name: string;
  readonly node: ExampleNode;
  readonly parameters: Parameters;
  /** Number of exchanges before the node is weighed; 0 unless the strategy learns. */
  readonly exchanges: number;
}

/** Exchanges of strategies that learn. */
const EXCHANGES = [0, 6];

/** Returns every example node with the default parameters, and with each parameter in turn at each of its extremes. */
export function trialsOf(strategy: Strategy): Trial[] {
  const defaults = Object.fromEntries(
    Object.entries(strategy.parameters).map(([name, schema]) => [name, schema.default]),
  );
  const changes = Object.entries(strategy.parameters).flatMap(([name, schema]) =>
    extremes(schema).map((value) => ({ [name]: value })),
  );
  return exampleNodes().flatMap((node) =>
    [{}, ...changes].flatMap((change) => {
      const parameters = { ...defaults, ...change };
      const words = Object.entries(parameters).map(([name, value]) => `${name} ${value}`);
      const counts = strategy.learning === undefined ? [0] : EXCHANGES;
      return counts.map((exchanges) => {
        const after = exchanges === 0 ? [] : [`after ${exchanges} exchanges`];
        return { name: [node.name, ...words, ...after].join(', '), node, parameters, exchanges };
      });
    }),
  );
}

/**
 * Returns a number parameter's bounds and the values just within them (a million if it has no bound), or all words of a
 * word parameter.
 */
function extremes(schema: ParameterSchema): (number | string)[] {
  if (schema.type === 'string') return [...schema.enum];
  const low = schema.exclusiveMinimum ?? schema.minimum ?? -1e6;
  const high = schema.maximum ?? 1e6;
  const valid = zodOfParameter(schema);
  const candidates = [low, low + step(low), high - step(high), high];
  return candidates.filter((value) => valid.safeParse(value).success);
}

function step(bound: number): number {
  return 1e-9 * Math.max(1, Math.abs(bound));
}
