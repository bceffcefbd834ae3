import { inputError } from '../../../../base/errors/index.ts';
import { deriveKey, type Key } from '../../../../base/random/index.ts';
import type { Made } from '../../family.ts';

const TRIES = 10;

/**
 * Tries to make a graph up to ten times, each time with another key.
 *
 * @param tryToMake returns a graph, or a message with the problem and the fix
 * @throws GossipError with the last message if all tries fail
 */
export function makeInTries(key: Key, tryToMake: (key: Key) => Made | string): Made {
  let problem = '';
  for (let attempt = 0; attempt < TRIES; attempt++) {
    const made = tryToMake(deriveKey([attempt], key));
    if (typeof made !== 'string') return made;
    problem = made;
  }
  throw inputError(`no graph was found in ${TRIES} tries: ${problem}`);
}
