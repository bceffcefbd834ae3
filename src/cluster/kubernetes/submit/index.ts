export { fetchResults, type StoredInCluster } from './fetch.ts';
export { type Ended, follow } from './follow.ts';
export { isLeftRunning } from './leave.ts';
export { type Submitted, submit } from './submit.ts';
