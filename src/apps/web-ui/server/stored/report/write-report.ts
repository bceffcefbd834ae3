import {
  createSpreadCollector,
  pageFigures,
  reportText,
} from '../../../../../analysis/report/index.ts';
import { spellLabel } from '../../../web/labels.ts';
import type { ReportWork, ReportWorkResult } from './get-report.ts';

/** Writes a report and draws its figures in the current thread. */
export async function writeReport(work: ReportWork): Promise<ReportWorkResult> {
  const { comparison, curves, measures, replayed, command } = work;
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
}
