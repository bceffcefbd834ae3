import { ConnectError } from '@connectrpc/connect';
import type { Comparison } from '../../../../../analysis/compare/index.ts';
import type { ReportData } from '../../../../../analysis/report/index.ts';
import { measureCompared } from '../../../../../analysis/report/measured.ts';
import { GossipError } from '../../../../../base/errors/index.ts';
import type { MeasureName } from '../../../../../graph/measures/index.ts';
import type { Entered } from '../compare.ts';
import { measuredOf, seedOf } from '../get-graph.ts';
import type { GraphAnalyzer } from '../graph-analyzer.ts';
import type { GraphOf } from '../stored-graphs.ts';

/** Returns measures of the graphs in a comparison; none if it does not compare graphs of a series. */
export type MeasureCompared = (
  comparison: Comparison,
  entered: readonly Entered[],
) => Promise<ReportData['measures']>;

/** Creates the function. Graphs that are too large or cannot be measured have null values. */
export function createMeasureCompared(graphOf: GraphOf, analyzer: GraphAnalyzer): MeasureCompared {
  async function measure({ simulation, graph }: Entered, names: readonly MeasureName[]) {
    try {
      const stored = await graphOf(simulation, graph);
      const { findings } = await analyzer.whole(measuredOf(stored), seedOf(simulation), names);
      return findings;
    } catch (error) {
      if (error instanceof ConnectError || error instanceof GossipError) return null;
      throw error;
    }
  }

  return (comparison, entered) =>
    measureCompared(comparison, ({ conditions }, names) =>
      measure(entered.find(({ sample }) => sample.conditions.sha256 === conditions.sha256)!, names),
    );
}
