export { missingSources } from './missing-sources.ts';
export { packInto } from './pack.ts';
export { ArchiveConflictError, unpackSimulation } from './unpack.ts';
