export { createCodeOfPlan, loadBehavior, type NodeCode } from './load.ts';
