export { openTracing, tracingEnvironment } from './open-tracing.ts';
export type { Tracing } from './tracing.ts';
