import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { Aggregate, DurationKind, Memory, Schedule } from '../../base/gen/gossip/v1/host_pb.ts';
import {
  AGGREGATE_CODES,
  DURATION_CODES,
  findEnumName,
  MEMORY_CODES,
  SCHEDULE_CODES,
} from './enums.ts';

for (const [name, codes, all] of [
  ['aggregates', AGGREGATE_CODES, Aggregate],
  ['schedules', SCHEDULE_CODES, Schedule],
  ['memories', MEMORY_CODES, Memory],
  ['durations', DURATION_CODES, DurationKind],
] as const) {
  test(`${name}: each code except the unspecified one has a word that maps back to it`, () => {
    const known: Readonly<Record<string, number>> = codes;
    for (const code of Object.values(all)) {
      const word = findEnumName(known, code);
      if (code === 0) assert.is(word, undefined);
      else assert.is(known[word!], code);
    }
    assert.is(Object.keys(known).length, Object.keys(all).length - 1);
    assert.is(findEnumName(known, 1000), undefined);
  });
}

test.run();
