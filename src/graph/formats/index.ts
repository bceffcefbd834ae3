/**
 * Reads graph files. graph-chunks.ts chooses a reader based on the content, unless the user's `Reading` options specify
 * the format. Each reader passes nodes and edges to collector.ts, which handles direction, weights and attributes for
 * all formats.
 *
 * - tables/ splits every kind of table into rows and cells, inferring the layout from the first lines.
 * - lists/ builds graphs from those rows.
 * - trees/ turns JSON and YAML into the same cells, reads nodes that list their peers, and names what is left out.
 * - json/ reads the JSON of known programs as plain values, for node-link.ts.
 * - qualifiers.ts interprets fields such as `unit`, for edges and for latency tables.
 * - numbered/ reads the formats that begin with their node and edge counts.
 * - listed-graph.ts is shared by the formats that list nodes and edges separately.
 * - resource/ reads Graph resources.
 *
 * The readers are not exported here, so that they are loaded only when a command reads a graph file.
 */

export { fieldError, type Locate, locateField } from './field-error.ts';
export { isGraphFile, nameFromFile, nameFromGraphFile, nameProblem } from './name.ts';
export { INPUT_FORMATS, type Reading } from './reading.ts';
export {
  isSwitch,
  parseReadingTexts,
  pickReading,
  READING_FIELDS,
  readingSpec,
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
export { toCompactResource } from './resource/to-compact-resource.ts';
export {
  type GraphResource,
  toGeneratedResource,
  toGraphResource,
} from './resource/to-graph-resource.ts';
