import { playTimed, type TimedRequest } from '../views/ask/play-timed.ts';
import { answerRequests } from '../work/answer-requests.ts';
import type { GameChoices } from './game.ts';
import { playChoices } from './play-choices.ts';

// A single worker runs both round-based and timed simulations. With two workers, the playground's HTML file would
// contain the library twice.
answerRequests<GameChoices | TimedRequest>((request, tell) =>
  'graph' in request ? playChoices(request) : playTimed(request, tell),
);
