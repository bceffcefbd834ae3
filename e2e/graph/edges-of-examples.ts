import { EXAMPLES } from '../../src/graph/generators/examples.fixture.ts';
import { generate } from '../../src/graph/generators/index.ts';

/**
 * Returns the edges of the examples of every family, one text each. The check in browser.ts runs this in a page and in
 * Node.
 */
export function edgesOfExamples(): string[] {
  return EXAMPLES.map(([family, parameters]) => {
    const { graph } = generate({ family, parameters, seed: 1, connect: 'edges' });
    return `${family}: ${graph.offsets.join()}; ${graph.neighbors.join()}`;
  });
}
