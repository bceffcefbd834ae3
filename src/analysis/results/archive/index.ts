export { missingSources } from './missing-sources.ts';
export { packInto, packSimulation } from './pack.ts';
export { unpackSimulation } from './unpack.ts';
