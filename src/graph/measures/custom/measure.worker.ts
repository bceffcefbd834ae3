import { parentPort } from 'node:worker_threads';
import { loadPluginFile } from '../../../base/plugins/index.ts';
import { answerWork } from '../../../base/runtime/threads.ts';
import { callMeasure, MEASURE, type MeasureTask } from './measure-file.ts';

parentPort!.on('message', (task: MeasureTask) =>
  answerWork(async () => callMeasure((await loadPluginFile(MEASURE, task.file)).code, task)),
);
