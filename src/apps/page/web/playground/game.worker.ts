import { playTimed, type TimedRequest } from '../views/ask/play-timed.ts';
import { answerRequests } from '../work/answer-requests.ts';
import type { GameChoices } from './game.ts';
import { playChoices } from './play-choices.ts';

// One worker plays rounds and time, since the file would contain the library once for each.
answerRequests<GameChoices | TimedRequest>((request, tell) =>
  'graph' in request ? playChoices(request) : playTimed(request, tell),
);
