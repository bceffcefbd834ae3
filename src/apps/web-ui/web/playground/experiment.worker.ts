import { analyzeLineup, type LineupRuns } from '../views/ask/findings.ts';
import { runTimedRequest, type TimedRequest } from '../views/ask/run-timed.ts';
import { answerRequests } from '../work/answer-requests.ts';
import type { ExperimentChoices } from './experiment.ts';
import { runExperiment } from './run-experiment.ts';

// A single worker runs both round-based and timed simulations. With a separate worker for each kind, the playground's
// HTML file would contain two copies of the simulation library.
answerRequests<ExperimentChoices | TimedRequest | LineupRuns>((request, report) => {
  if ('graph' in request) return runExperiment(request);
  return 'lineup' in request ? analyzeLineup(request) : runTimedRequest(request, report);
});
