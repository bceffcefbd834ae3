import { workerData } from 'node:worker_threads';
import {
  createSpreadCollector,
  pageFigures,
  reportText,
} from '../../../../../analysis/report/index.ts';
import { answerWork } from '../../../../../base/runtime/threads.ts';
import { spellLabel } from '../../../web/labels.ts';
import type { ReportWork, ReportWorkResult } from './get-report.ts';

await answerWork(async (): Promise<ReportWorkResult> => {
  const { comparison, curves, measures, replayed, command } = workerData as ReportWork;
  const spreads = curves.flatMap(({ runs, ...whose }) => {
    const collector = createSpreadCollector();
    for (const run of runs) collector.add(run);
    const spread = collector.spread();
    return spread === null ? [] : [{ ...whose, ...spread }];
  });
  return {
    html: await reportText(comparison, { spreads, measures, replayed, command, spell: spellLabel }),
    figures: pageFigures(comparison, { spreads, measures }, spellLabel),
  };
});
