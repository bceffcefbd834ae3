/**
 * The keys and formats of stored results, including those of the original Python implementation.
 */
export { csvField, guardedField } from './csv-field.ts';
export { csvRecords, firstLines } from './csv-records.ts';
export { historyWriter } from './history.ts';
export {
  averageKey,
  type CodeKind,
  changesKey,
  codeKey,
  codeObjects,
  executionFolder,
  gexfKey,
  gifKey,
  graphKey,
  historyKey,
  isCodeKey,
  leaseKey,
  leasesPrefix,
  listUnstoredFiles,
  logsFolder,
  manifestKey,
  nodesKey,
  parseLeaseKey,
  pngKey,
  type RunPlace,
  runFolder,
  runKey,
  runsCsvKey,
  simulationFolder,
  summaryKey,
  timingsCsvKey,
  traceKey,
} from './layout.ts';
export { parseRunsCsv } from './parse-runs-csv.ts';
export { float, type PythonValue, pythonFloat, pythonJson } from './python-json.ts';
export {
  blockAtPosition,
  blockKey,
  blockObject,
  parseBlock,
  parseBlockKey,
  type RunBlock,
  runAt,
} from './run-block.ts';
export {
  describeRun,
  parseRunObject,
  parseRunRecord,
  type RowForm,
  type RunCurve,
  type RunName,
  type RunRecord,
  recordLine,
  rowOfRecord,
  runObject,
} from './run-record.ts';
export {
  type Cell,
  type DescribedRow,
  type PartialRunRow,
  RUN_COLUMNS,
  type RunRow,
  runsCsv,
  runsCsvHeader,
  runsCsvLine,
} from './runs-csv.ts';
export { averageObject, type Summary, summaryObject } from './summary-object.ts';
