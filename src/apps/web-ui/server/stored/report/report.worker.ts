import { workerData } from 'node:worker_threads';
import { answerWork } from '../../../../../base/runtime/threads.ts';
import type { ReportWork } from './get-report.ts';
import { writeReport } from './write-report.ts';

await answerWork(() => writeReport(workerData as ReportWork));
