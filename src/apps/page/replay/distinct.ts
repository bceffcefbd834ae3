import { mix } from '../../../base/random/index.ts';

/** Counts the distinct values. */
export type CountDistinct = (values: ArrayLike<number>) => number;

/** Creates a counter for codes below `range`. It makes one lookup per node in a small table. */
export function distinctCodes(range: number): CountDistinct {
  const seen = new Uint32Array(range);
  let time = 0;
  return (codes) => {
    time++;
    let distinct = 0;
    for (let node = 0; node < codes.length; node++) {
      if (seen[codes[node]] === time) continue;
      seen[codes[node]] = time;
      distinct++;
    }
    return distinct;
  };
}

/**
 * Creates a counter for up to `count` arbitrary numbers. It uses an open-addressed table that is at most half full. The
 * table is never cleared, since entries of earlier calls count as free. Unlike a Set per round, it allocates nothing.
 */
export function distinctNumbers(count: number): CountDistinct {
  const places = 2 ** Math.ceil(Math.log2(Math.max(1, 2 * count)));
  const held = new Float64Array(places);
  const times = new Uint32Array(places);
  const number = new Float64Array(1);
  const words = new Uint32Array(number.buffer);
  let time = 0;
  return (values) => {
    time++;
    let distinct = 0;
    for (let node = 0; node < values.length; node++) {
      // Adding 0 turns -0 into 0.
      number[0] = values[node] + 0;
      let place = mix(words[0] ^ mix(words[1])) & (places - 1);
      while (times[place] === time && held[place] !== number[0]) place = (place + 1) & (places - 1);
      if (times[place] === time) continue;
      times[place] = time;
      held[place] = number[0];
      distinct++;
    }
    return distinct;
  };
}
