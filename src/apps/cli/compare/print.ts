import { type Comparison, type Sample, samplesOf } from '../../../analysis/compare/index.ts';
import { knowledge } from '../../../model/strategies/index.ts';
import type { PlayedSimulation } from '../../../simulation/index.ts';
import { forReader } from '../terminal/print.ts';
import { comparisonText } from './text.ts';

/** The output formats of a comparison. */
export const COMPARISON_FORMATS = ['table', 'markdown', 'latex', 'csv', 'json'] as const;
export type ComparisonFormat = (typeof COMPARISON_FORMATS)[number];

/** Returns the samples of simulations that this command ran. */
export function samplesPlayed(simulations: readonly PlayedSimulation[]): Sample[] {
  return simulations.flatMap(({ plan, manifest, rows }) => {
    const { name, strategy } = plan.algorithm;
    const simulation = { folder: plan.folder, algorithm: name, manifest };
    return samplesOf(simulation, knowledge(strategy), rows);
  });
}

/** Prints a comparison. */
export async function printComparison(
  comparison: Comparison,
  format: ComparisonFormat,
): Promise<void> {
  if (format === 'table') {
    console.log(comparisonText(comparison, process.stdout.columns));
    return;
  }
  const texts = await import('../../../analysis/compare/texts/index.ts');
  const textOf = {
    markdown: texts.markdownOf,
    latex: texts.latexOf,
    csv: texts.csvOf,
    json: (value: Comparison) => `${JSON.stringify(value, null, 2)}\n`,
  }[format];
  process.stdout.write(forReader(textOf(comparison)));
}
