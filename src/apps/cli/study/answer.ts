import { type Comparison, compare, samplesPlayed } from '../../../analysis/compare/index.ts';
import type { MeasureName } from '../../../graph/measures/index.ts';
import type { PlayedSimulation } from '../../../simulation/index.ts';
import { type ComparisonFormat, printComparison } from '../compare/print.ts';
import { measureGraphs, measureMeanings, measureTables } from '../run/measured-graphs.ts';
import { notice } from '../terminal/print.ts';

/** The settings of a study for its results. */
interface Asked {
  /** The algorithm that the others are compared with. */
  readonly baseline: string;
  /** The measures to print for each graph. */
  readonly measures: readonly MeasureName[];
}

/** Prints and returns the comparison of a study's simulations. */
export async function printStudy(
  simulations: readonly PlayedSimulation[],
  { baseline, measures }: Asked,
  { format, jobs }: { readonly format: ComparisonFormat; readonly jobs: number },
): Promise<Comparison> {
  const comparison = compare(simulations.flatMap(samplesPlayed), { baseline });
  printComparison(comparison, format);
  if (measures.length === 0) return comparison;
  if (format === 'table') {
    const plans = simulations.map(({ plan }) => plan);
    const measured = await measureGraphs(plans, measures, { jobs, notice });
    const width = process.stdout.columns ?? Number.POSITIVE_INFINITY;
    const texts = [...measureTables(measured, width), ...measureMeanings(measured)];
    console.log(`\n${texts.join('\n\n')}`);
  } else notice('the measures of graphs are printed only with --format table');
  return comparison;
}
