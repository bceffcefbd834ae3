/** Does the parts of a search that the main thread sends. */
import { parentPort, workerData } from 'node:worker_threads';
import { createFuzzWorker, type FuzzWorker } from '../../../analysis/explain/finding.ts';
import { answerWork, reportUncaught } from '../../../base/runtime/threads.ts';
import { resolveTarget } from '../../../simulator/fuzz/target.ts';
import { openCustomCode } from '../flags/named-code.ts';
import type { ThreadCall, ThreadData } from './threads.ts';

const { request, code }: ThreadData = workerData;
let worker: FuzzWorker | undefined;

reportUncaught();
parentPort!.on('message', ({ method, argument }: ThreadCall) =>
  answerWork(async (report) => {
    worker ??= createFuzzWorker(await resolveTarget(request, openCustomCode(code)));
    return worker[method](argument as never, report);
  }),
);
