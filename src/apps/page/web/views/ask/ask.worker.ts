import { answerRequests } from '../../work/answer-requests.ts';
import { playTimed } from './play-timed.ts';

answerRequests(playTimed);
