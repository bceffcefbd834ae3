export { createDiskCache } from './disk-cache.ts';
export { locateProgramFile, resolveProgramFile, resolveProgramModule } from './program-files.ts';
export { retry } from './retry.ts';
export { startThread } from './threads.ts';
export { VERSION } from './version.ts';
