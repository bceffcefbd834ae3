import { parentPort } from 'node:worker_threads';
import { answerWork } from '../../base/runtime/threads.ts';
import { weigh } from '../../strategies/weights.ts';
import { codeFromFiles } from '../plugins/index.ts';
import { computeMeasure, type MeasurerTask } from './measurer-tasks.ts';

parentPort!.on('message', (task: MeasurerTask) =>
  answerWork(async () => {
    if (task.kind !== 'weights') return computeMeasure(task);
    const { graph, strategy, parameters, data } = task;
    return weigh(graph, await codeFromFiles.loadStrategy(strategy), parameters, data);
  }),
);
