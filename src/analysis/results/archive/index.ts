export { missingSources } from './missing-sources.ts';
export { packInto, packSimulation } from './pack.ts';
export { ArchiveConflictError, unpackSimulation } from './unpack.ts';
