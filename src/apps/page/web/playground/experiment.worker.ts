import { runTimedRequest, type TimedRequest } from '../views/ask/run-timed.ts';
import { answerRequests } from '../work/answer-requests.ts';
import type { ExperimentChoices } from './experiment.ts';
import { runExperiment } from './run-experiment.ts';

// A single worker runs both round-based and timed simulations. With two workers, the playground's HTML file would
// contain the library twice.
answerRequests<ExperimentChoices | TimedRequest>((request, report) =>
  'graph' in request ? runExperiment(request) : runTimedRequest(request, report),
);
