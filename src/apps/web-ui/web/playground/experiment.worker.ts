import { analyzeTrial, type TrialRuns } from '../views/ask/findings.ts';
import { runTimedRequest, type TimedRequest } from '../views/ask/run-timed.ts';
import { answerRequests } from '../work/answer-requests.ts';
import type { ExperimentChoices } from './experiment.ts';
import { runExperiment } from './run-experiment.ts';

// A single worker runs both round-based and timed simulations. With a separate worker for each kind, the playground's
// HTML file would contain two copies of the simulation library.
answerRequests<ExperimentChoices | TimedRequest | TrialRuns>((request, report) => {
  if ('graph' in request) return runExperiment(request);
  return 'trial' in request ? analyzeTrial(request) : runTimedRequest(request, report);
});
