export { type Assignment, parseAssignment } from './assignment.ts';
export {
  claim,
  isSameSimulation,
  rejectNewerRules,
} from './claim-manifest.ts';
export { formatContinueCommand } from './continue-command.ts';
export {
  alignPart,
  computeBlockSize,
  createManifest,
  type HistoryKind,
  type MeasuredGraph,
  resolveHistory,
  timestamp,
} from './create-manifest.ts';
export { withoutPaths } from './file-names.ts';
export {
  connectionOf,
  describeOutdated,
  endsCutOff,
  hasOtherPictureStyle,
  MAX_MANIFEST_BYTES,
  type Manifest,
  manifestText,
  parseManifest,
  rulesOf,
  runsPerBlockOf,
  timedKindOf,
} from './manifest.ts';
export {
  type CustomCode,
  findBetweennessSample,
  findMissingCode,
  listCustomCode,
  planFromManifest,
  rejectUnavailableCode,
} from './plan-from-manifest.ts';
