import { answerRequests } from '../../work/answer-requests.ts';
import { analyzeLineup, type LineupRuns } from './findings.ts';
import { runTimedRequest, type TimedRequest } from './run-timed.ts';

answerRequests<TimedRequest | LineupRuns>((request, report) =>
  'lineup' in request ? analyzeLineup(request) : runTimedRequest(request, report),
);
