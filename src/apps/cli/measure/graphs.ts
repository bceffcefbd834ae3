import type { GraphSource } from '../../../graph/index.ts';
import {
  knownMeasures,
  loadMeasures,
  type Measures,
  measureBy,
} from '../../../graph/measures/index.ts';
import { writeTexts } from '../terminal/write-texts.ts';
import { chosenMeasures, type MeasureFlags } from './flags.ts';
import { FORMATS, type MeasuredGraph } from './texts.ts';

/** Writes the measures of graphs. */
export async function writeMeasures(
  graphs: readonly GraphSource[],
  flags: MeasureFlags,
): Promise<void> {
  const { output } = flags;
  const usual = process.stdout.isTTY && output === undefined ? 'table' : 'json';
  const texts = FORMATS[flags.format ?? usual];
  const known = knownMeasures(flags.measures);
  const measures = await loadMeasures(known, chosenMeasures(flags, known));
  await writeTexts(output, texts(measured(graphs, flags, measures), measures));
}

async function* measured(
  graphs: readonly GraphSource[],
  flags: MeasureFlags,
  measures: Measures,
): AsyncGenerator<MeasuredGraph> {
  for (const { name, graph } of graphs) {
    yield { name, measures: await measureBy(graph, flags, measures) };
  }
}
