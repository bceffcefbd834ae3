import { sampleOf } from '../compare/data/sample.fixture.ts';
import type { Sample } from '../compare/data/samples.ts';

/** For tests: `default` and faster algorithms on each graph. Their names are as long as the longest built-in one. */
export function manyAlgorithms(count: number, graphs: readonly string[] = ['ring']): Sample[] {
  const others = Array.from({ length: count - 1 }, (_, index) => index + 1);
  return graphs.flatMap((graph) => [
    sampleOf('default', [9, 10, 9, 11, 8, 10], { graph }),
    ...others.map((number) =>
      sampleOf(
        `betweenness_community_probabilities_with_memory_${String(number).padStart(2, '0')}`,
        [2, 3, 4, 3, 4, 3].map((rounds, run) => rounds + Math.floor((number + run) / 6)),
        { graph, knows: 'the whole graph' },
      ),
    ),
  ]);
}
