export { endingOf } from './ending.ts';
export { explainJob } from './explain.ts';
export { findObstacle } from './find-obstacle.ts';
export { fromPods } from './job-pods.ts';
export { createLosses } from './losses.ts';
export { isForRoom, type Obstacle } from './obstacle.ts';
export { type Unscheduled, unscheduledOf } from './unscheduled.ts';
