/** Explains the failure of a strategy that reads what it did not declare. */

import { inputError } from '../base/errors/index.ts';
import type { Measure, View } from './strategy.ts';
import { MEASURES } from './strategy.ts';

/** The lists in which a strategy declares what it reads, and what their items are called. */
const NOUNS = { measures: 'measure', attributes: 'attribute', edgeAttributes: 'edge attribute' };
type List = keyof typeof NOUNS;

/** Returns the message for a function of a strategy that reads `name`, which its `list` lacks. */
export function describeUndeclared(hook: string, list: List, name: string): string {
  return list === 'measures' && !MEASURES.includes(name as Measure)
    ? `the function "${hook}" reads "${name}", which is not a measure; the measures are ${MEASURES.join(', ')}`
    : `the function "${hook}" reads the undeclared ${NOUNS[list]} "${name}"; add it to the strategy's "${list}" list`;
}

/**
 * Returns what to throw after a function of a strategy has failed: a GossipError `input` if it read something
 * undeclared, and otherwise `cause`. Repeats the call with a view that records what is read. Callers catch the error
 * themselves, because a wrapper around each call makes learning strategies a quarter slower.
 *
 * @param name the name of the function `hook`
 */
export function diagnoseHook<Rest extends unknown[]>(
  cause: unknown,
  name: string,
  hook: (view: View, ...rest: Rest) => void,
  view: View,
  ...rest: Rest
): unknown {
  if (!(cause instanceof TypeError)) return cause;
  let problem: string | undefined;
  const watched = (Object.keys(NOUNS) as List[]).map((list) => [
    list,
    new Proxy(view[list], {
      get(arrays, key) {
        if (typeof key === 'string' && !(key in arrays))
          problem = describeUndeclared(name, list, key);
        return Reflect.get(arrays, key);
      },
    }),
  ]);
  try {
    hook({ ...view, ...Object.fromEntries(watched) }, ...rest);
  } catch {
    // The first failure is the one to report.
  }
  return problem === undefined ? cause : inputError(problem, { cause });
}
