import { answerRequests } from '../../work/answer-requests.ts';
import { analyzeTrial, type TrialRuns } from './findings.ts';
import { runTimedRequest, type TimedRequest } from './run-timed.ts';

answerRequests<TimedRequest | TrialRuns>((request, report) =>
  'trial' in request ? analyzeTrial(request) : runTimedRequest(request, report),
);
