export { checkStrategyFile } from './check-file.ts';
export { loadStrategyFile } from './file.ts';
export { createKnowledge } from './known-algorithms.ts';
export { openStrategies } from './loader.ts';
