export { csvField, guardedField } from './csv-field.ts';
export { csvRecords, firstLines } from './csv-records.ts';
export { createDirectoryStorage } from './directory.ts';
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
export { getRetryDelay } from './minio-errors.ts';
export { openStorage, openStorageToWrite } from './open.ts';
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
export { parseS3Address } from './s3-address.ts';
export { type Content, compareKeys, keySegments, type Storage } from './storage.ts';
export { averageObject, type Summary, summaryObject } from './summary-object.ts';
