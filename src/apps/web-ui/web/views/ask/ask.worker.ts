import { answerRequests } from '../../work/answer-requests.ts';
import { runTimedRequest } from './run-timed.ts';

answerRequests(runTimedRequest);
