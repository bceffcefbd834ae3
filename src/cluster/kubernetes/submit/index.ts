export { type Begun, begin } from './begin.ts';
export { fetchResults, type Source } from './fetch.ts';
export { type Ended, follow } from './follow.ts';
export { isLeftRunning } from './leave.ts';
