import { parentPort } from 'node:worker_threads';
import { answerWork } from '../../base/runtime/threads.ts';
import { openStage, type Stage } from './stage.ts';
import type { StageRequest } from './stage-threads.ts';

let stage: Stage;

parentPort!.on('message', ({ settings, run }: StageRequest) =>
  answerWork(async () => {
    if (settings !== null) stage = await openStage(settings);
    return stage(run);
  }),
);
