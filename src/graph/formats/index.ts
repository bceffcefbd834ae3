/**
 * Reads graph files. graph-chunks.ts chooses a reader by the content, unless the user's Reading names the format. Each
 * reader passes nodes and edges to collector.ts, which handles direction, weights and attributes for all of them.
 *
 * tables/ splits every kind of table into rows and cells, with a layout that it guesses from a sample. lists/ reads graphs
 * from such rows, and numbered/ those that announce their size. Formats that list nodes and edges apart share
 * listed-graph.ts. resource/ reads Graph resources.
 * The readers are not exported here, so that only a command with such a file loads them.
 */

export { fieldError, type Locate, placeOf } from './field-error.ts';
export { isGraphFile, nameFromFile, nameFromGraphFile, nameProblem } from './name.ts';
export { readText } from './read-text.ts';
export { INPUT_FORMATS, type Reading, readingFlags } from './reading.ts';
export {
  isSwitch,
  namingFields,
  parseReadingTexts,
  pickReading,
  READING_FIELDS,
  readingSpec,
} from './reading-spec.ts';
export type { Room } from './resource/asked-graph.ts';
export {
  graphFromObject,
  graphResource,
  parseGraphResource,
  type UnlistedGraph,
  unlistedGraph,
} from './resource/graph-resource.ts';
export {
  type GraphResource,
  generatedResourceOf,
  graphResourceOf,
} from './resource/graph-resource-of.ts';
export { originSpec } from './resource/origin.ts';
