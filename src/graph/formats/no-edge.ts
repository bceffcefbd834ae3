/** Decides which entries of an adjacency matrix stand for no edge, in every format that has matrices. */
import { msg, setting } from '../../base/errors/index.ts';
import type { Collector } from './collector.ts';

/** Matches the numbers that programs write for an infinite distance: nines, a power of ten, or an integer type's maximum. */
const INFINITE = /^(9{3,}|10{4,}|65535|2147483647|4294967295)$/;

/**
 * Creates the test for the entries of one matrix. `isMissing` checks whether the option `missing` lists an entry.
 * Without that option, `finish` refuses a matrix in which a number such as 9999 or -1 stands apart from the weights.
 */
export function createEntryTest({ reading, doubt }: Collector) {
  // The results that are found this way are from a time when the option did not apply to matrices.
  const missing = reading.isStored ? [] : (reading.missing ?? []);
  const numbers = missing.map(Number);
  const suspects = new Set<number>();
  let low = Infinity;
  let high = 0;

  function standsApart(value: number): boolean {
    // A signed network has 1 and -1, or other negative weights.
    if (value < 0) return low >= 0 && high > 1;
    // A power of ten is also a usual weight, such as a bandwidth.
    return value > (value % 10 === 0 ? 100 : 2) * high;
  }

  return {
    isMissing(value: number, text: string): boolean {
      if (Number.isNaN(value)) return missing.includes(text);
      if (value === -1 || (value >= 999 && INFINITE.test(`${value}`))) suspects.add(value);
      else {
        low = Math.min(low, value);
        high = Math.max(high, value);
      }
      return numbers.includes(value);
    },
    finish(): void {
      const found = [...suspects].filter(standsApart).map(String);
      if (found.length === 0 || high === 0 || reading.missing !== undefined) return;
      doubt(
        msg`the entry ${found.join(' or ')} may stand for no edge. If so, use ${setting({ missing: found })}. If it is a weight, use ${setting({ missing: ['none'] })}`,
      );
    },
  };
}
