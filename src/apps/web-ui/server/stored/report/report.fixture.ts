import { create, type MessageInitShape } from '@bufbuild/protobuf';
import { GetReportRequestSchema } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { openStrategies } from '../../../../../simulator/plugins/index.ts';
import type { Storage } from '../../../../../storage/index.ts';
import { createKnowledgeLookup } from '../../../../../strategies/index.ts';
import { createCandidateLoader } from '../compare.ts';
import { createFindSimulation } from '../find.ts';
import { createGraphAnalyzer } from '../graph-analyzer.ts';
import { doGraphWork } from '../graph-work.ts';
import { createPrepareRuns } from '../prepared-runs.ts';
import { createRowLoader } from '../rows.ts';
import { createGraphLoader } from '../stored-graphs.ts';
import { createMeasureCandidate } from './get-answer.ts';
import { getReport } from './get-report.ts';
import { writeReport } from './write-report.ts';

/** For tests: answers a GetReportRequest in this thread, because the thread of a report takes a second to start. */
export function reportOf(
  storage: Storage,
  request: MessageInitShape<typeof GetReportRequestSchema>,
) {
  const strategies = openStrategies();
  const find = createFindSimulation(storage, () => 0);
  const loadGraph = createGraphLoader(storage, new Map());
  const analyzer = createGraphAnalyzer(doGraphWork);
  const answer = getReport(
    storage,
    createCandidateLoader(find, createRowLoader(storage), createKnowledgeLookup(strategies)),
    createMeasureCandidate(loadGraph, analyzer),
    loadGraph,
    createPrepareRuns(strategies, analyzer),
    // The copy fails if the work could not be sent to a thread.
    (work) => writeReport(structuredClone(work)),
    new AbortController().signal,
  );
  return answer(create(GetReportRequestSchema, request));
}
