export { createProgressPolls, type ProgressPolls } from './progress-polls.ts';
