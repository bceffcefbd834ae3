import { GossipError, readGraph, simulate } from 'gossip';
import 'gossip/measures';
import { MEASURES } from 'gossip/strategies';
import lowDegree from '../../examples/strategies/low_degree.ts';

/** The algorithms to compare. FLAGS has the same options for `gossip run`. */
const ALGORITHMS = [
  'default',
  'weighted_factor',
  'betweenness_weighted',
  'eigenvector_community_probabilities_complex_memory',
  'hub_score_weighted_memory',
  'community_based',
  'low_degree_memory',
];
export const FLAGS = `--seed 7 --repetitions 2 --factor 1.5,3 --algorithm ${ALGORITHMS.join()}`;

/** The command fills the settings that do not apply, and appends columns. The library has the rows as they are stored. */
const FILLED: Record<string, number | string> = {
  factor: 1,
  prior_partner_factor: 1,
  weighting_param_a: 1,
  favor: 'none',
  source: 'none',
  betweenness_sample: -1,
  power: -1,
};
const FIRST_APPENDED = 'messages';

/**
 * Runs the graph in a YAML text by the installed package, and compares with what `gossip run` printed as CSV.
 *
 * @throws Error with the first cell that differs
 */
export async function compareRows(yaml: string, csv: string): Promise<string> {
  const [columns, ...expected] = csv
    .trim()
    .split('\n')
    .map((line) => line.split(','));
  const options = { seed: 7, repetitions: 2, factor: [1.5, 3], algorithm: ALGORITHMS };
  const { rows } = await simulate(await readGraph(yaml, 'karate.yaml'), {
    ...options,
    strategies: { low_degree: lowDegree },
  });
  if (rows.length !== expected.length)
    throw new Error(`${rows.length} rows, not ${expected.length}`);
  for (const [index, cells] of expected.entries()) {
    for (const [place, column] of columns.slice(0, columns.indexOf(FIRST_APPENDED)).entries()) {
      const found = rows[index][column] ?? FILLED[column] ?? null;
      // Only a file has a hash, and so an id.
      if (column === 'id' && found === null && rows[index].algorithm === 'low_degree_memory')
        continue;
      const cell = typeof found === 'number' ? Number(cells[place]) : cells[place];
      if (cell === (found === null ? '' : typeof found === 'number' ? found : String(found)))
        continue;
      throw new Error(`row ${index}, ${column}: ${found}, not ${cells[place]}`);
    }
  }
  const refused = await simulate('0 1', { algorithm: 'defualt' }).catch((error) => error);
  if (!(refused instanceof GossipError)) throw new Error(`an unknown algorithm gave ${refused}`);
  // In a complete graph, each of 9 nodes forwards an item to 8 that have it.
  const [timed] = (await simulate({ nodes: 10, protocol: 'flood', repetitions: 1 })).rows;
  if (timed.max_ms !== 50 || timed.duplicates !== 7.2) throw new Error(JSON.stringify(timed));
  // Browsers get other files than Node for this entry and for gossip/measures.
  if (!MEASURES.includes('degree')) throw new Error(`the measures are ${MEASURES}`);
  return `${rows.length} rows are equal`;
}
