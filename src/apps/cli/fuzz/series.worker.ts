/** Runs the series of a search that the main thread sends. */
import { parentPort, workerData } from 'node:worker_threads';
import { answerWork, reportUncaught } from '../../../base/runtime/threads.ts';
import { runSeries, type Series } from '../../../simulation/fuzz/search.ts';
import { resolveTarget, type Target } from '../../../simulation/fuzz/target.ts';
import { openCustomCode } from '../flags/named-code.ts';
import type { ThreadData } from './threads.ts';

const { request, code }: ThreadData = workerData;
let target: Target | undefined;

reportUncaught();
parentPort!.on('message', (series: Series) =>
  answerWork(async () => {
    target ??= await resolveTarget(request, openCustomCode(code));
    return runSeries(target, series);
  }),
);
