import type { GraphSource } from '../../../graph/index.ts';
import {
  type GraphMeasures,
  knownMeasures,
  loadMeasures,
  type Measures,
  measureBy,
  roundTo,
} from '../../../graph/measures/index.ts';
import { WRITERS } from '../../../graph/writers/index.ts';
import { pythonFloat } from '../../../simulation/storage/index.ts';
import { notice } from '../terminal/print.ts';
import { writeTexts } from '../terminal/write-texts.ts';
import { chosenMeasures, type MeasureFlags } from './flags.ts';

/** Writes the graphs as Graph resources with their measures in graphProperties, as the published system does. */
export async function writePublished(
  graphs: readonly GraphSource[],
  flags: MeasureFlags,
): Promise<void> {
  const known = knownMeasures(flags.measures);
  const wanted = await loadMeasures(known, chosenMeasures(flags, known));
  const texts = async function* () {
    for (const source of graphs) {
      const measures = await measureBy(source.graph, flags, wanted);
      for (const remark of measures.remarks) notice(`${source.name}: ${remark}`);
      yield* WRITERS.yaml({
        ...source,
        properties: { ...source.properties, ...propertiesOf(measures, wanted) },
      });
    }
  };
  await writeTexts(flags.output, texts());
}

/** Formats measures with 4 decimals, as Python does ("40.0"). Leaves out measures without a value. */
function propertiesOf(
  { findings }: GraphMeasures<string>,
  measures: Measures,
): Record<string, string> {
  const properties: Record<string, string> = {};
  for (const [name, { value }] of findings) {
    if (value === null) continue;
    properties[name] = measures[name].isCount ? String(value) : pythonFloat(roundTo(value, 4));
  }
  return properties;
}
