export { readPublishedEnvironment } from './environment.ts';
export { playPublishedNodes } from './run.ts';
