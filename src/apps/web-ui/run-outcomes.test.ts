import { create, fromBinary, toBinary } from '@bufbuild/protobuf';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { RunSchema } from '../../base/gen/gossip/v1/simulation_pb.ts';
import { OUTCOMES } from '../../simulator/record/outcomes.ts';
import { outcomeFields, outcomeIn } from './run-outcomes.ts';

const sent = (row: Parameters<typeof outcomeFields>[0]) =>
  fromBinary(RunSchema, toBinary(RunSchema, create(RunSchema, outcomeFields(row))));

test('every outcome arrives in the page', () => {
  const row = Object.fromEntries(
    OUTCOMES.map(({ name, type }, index) => [name, type === 'integer' ? index : index + 0.5]),
  );
  const run = sent(row);
  for (const { name } of OUTCOMES) assert.is(outcomeIn(run, name), row[name], name);
});

test('outcomes fill their own fields, within the range of these', () => {
  const run = sent({ num_rounds: 2 ** 40, exchanges: 2 ** 40, t_last: 0, t50: null });
  assert.equal([run.rounds, run.exchanges, run.tLast], [2 ** 32 - 1, 2n ** 40n, 0]);
  assert.equal([outcomeIn(run, 't50'), outcomeIn(run, 'residue'), run.outcomes], [null, null, {}]);
});

test.run();
