export { fetchResults, type StoredInCluster } from './fetch.ts';
export { type Ended, follow, isLeftRunning } from './follow.ts';
export { deleteCommand } from './kubectl.ts';
export { type Submitted, submit } from './submit.ts';
