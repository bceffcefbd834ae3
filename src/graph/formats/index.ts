/**
 * Reads graph files. graph-chunks.ts chooses a reader based on the content, unless the user's `Reading` options specify
 * the format. Each reader passes nodes and edges to collector.ts, which handles direction, weights and attributes for
 * all formats.
 *
 * tables/ splits every kind of table into rows and cells, inferring the layout from a sample. lists/ reads graphs from
 * those rows, and numbered/ reads the formats that declare their size up front. Formats that list nodes and edges
 * separately share listed-graph.ts. resource/ reads Graph resources.
 *
 * The readers are not exported here, so that they load only when a command needs to read such a file.
 */

export { fieldError, type Locate, locateField } from './field-error.ts';
export { isGraphFile, nameFromFile, nameFromGraphFile, nameProblem } from './name.ts';
export { readText } from './read-text.ts';
export { INPUT_FORMATS, type Reading, readingFlags } from './reading.ts';
export {
  isSwitch,
  parseReadingTexts,
  pickReading,
  READING_FIELDS,
  readingSpec,
  withFieldNameHints,
} from './reading-spec.ts';
export {
  graphFromObject,
  graphResource,
  parseGraphResource,
  type UnlistedGraph,
  unlistedGraph,
} from './resource/graph-resource.ts';
export { originSpec } from './resource/origin.ts';
export type { MemoryBudget } from './resource/requested-graph.ts';
export {
  type GraphResource,
  toGeneratedResource,
  toGraphResource,
} from './resource/to-graph-resource.ts';
