export type { JobLimits } from './admission.ts';
export { examples } from './examples.ts';
export type { Jobs, JobsOptions } from './jobs.ts';
export { createJobs, jobHandlers } from './jobs.ts';
export type { SearchHandlers } from './searches.ts';
