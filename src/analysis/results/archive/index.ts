export { missingSources } from './missing-sources.ts';
export { packInto, packSimulation } from './pack.ts';
export { findConflicts, unpackSimulation } from './unpack.ts';
