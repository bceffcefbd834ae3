export { fetchResults, type StoredInCluster } from './fetch.ts';
export { confirmLeaveRunning, type EndedSimulation, follow } from './follow.ts';
export { deleteCommand } from './kubectl.ts';
export { type Submitted, submit } from './submit.ts';
