import { inputError } from '../../../base/errors/index.ts';
import type * as proto from '../../../base/gen/gossip/v1/host_pb.ts';
import type { LearningOrigin } from '../../../model/index.ts';

/**
 * Validates what a strategy that learns reads. Its code is loaded later.
 *
 * @throws GossipError `input`, naming the invalid field
 */
export function parseLearning(
  { strategy, strategySha256, parameters, measures, attributes, numbers }: proto.Learning,
  graph: proto.Graph | undefined,
): LearningOrigin {
  const nodeCount = graph?.degrees.length ?? 0;
  const slotCount = graph?.neighbors.length ?? 0;
  if (strategy === '')
    throw inputError('behavior.learning.strategy must be the name of a strategy');
  if (numbers.length > 0 && numbers.length !== nodeCount) {
    throw inputError(
      `behavior.learning.numbers has ${numbers.length} numbers, but the graph has ${nodeCount} nodes`,
    );
  }

  function arraysOf(field: string, arrays: Readonly<Record<string, proto.Numbers>>) {
    const entries = Object.entries(arrays).map(([name, { values }]) => {
      if (values.length === slotCount) return [name, Float64Array.from(values)] as const;
      throw inputError(
        `behavior.learning.${field}: ${name.slice(0, 60)} has ${values.length} numbers, but graph.neighbors has ${slotCount}`,
      );
    });
    return Object.fromEntries(entries);
  }

  return {
    strategy: { name: strategy, file: null, sha256: strategySha256 || null },
    parameters: Object.fromEntries(
      Object.entries(parameters).map(([name, { value }]) => [name, value.value ?? 0]),
    ),
    measures: arraysOf('measures', measures),
    attributes: arraysOf('attributes', attributes),
    numbers: numbers.length === 0 ? null : Float64Array.from(numbers),
  };
}
