import { workerData } from 'node:worker_threads';
import { answerWork } from '../../../../base/runtime/threads.ts';
import { doGraphWork, type GraphWork } from './graph-work.ts';

await answerWork(() => doGraphWork(workerData as GraphWork));
