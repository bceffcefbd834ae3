/* Imports the file of custom code that `workerData` names, to show that this ends. */
import { workerData } from 'node:worker_threads';
import { answerWork } from '../runtime/threads.ts';
import { importCode } from './files.ts';
import { readSources } from './sources.ts';

void answerWork(async () => {
  await importCode(await readSources(workerData), 'trial');
});
