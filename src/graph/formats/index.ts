export type { Room } from './asked-graph.ts';
export { fieldError, type Locate, placeOf } from './field-error.ts';
export { readGraphChunks } from './graph-chunks.ts';
export {
  graphFromObject,
  graphResource,
  parseGraphResource,
  type UnlistedGraph,
  unlistedGraph,
} from './graph-resource.ts';
export { type GraphResource, generatedResourceOf, graphResourceOf } from './graph-resource-of.ts';
export { isGraphFile, nameFromFile, nameProblem } from './name.ts';
export { parseNodeLink } from './node-link.ts';
export { originSpec } from './origin.ts';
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
