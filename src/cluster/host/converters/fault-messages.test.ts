import { create, fromBinary, toBinary } from '@bufbuild/protobuf';
import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { FaultsSchema } from '../../../base/gen/gossip/v1/host_pb.ts';
import { faults } from '../../../model/configuration.fixture.ts';
import { faultsMessage, parseFaults } from './fault-messages.ts';

test('hosts read the faults that the runner has sent', () => {
  fc.assert(
    fc.property(faults, (settings) => {
      const bytes = toBinary(FaultsSchema, create(FaultsSchema, faultsMessage(settings)));
      assert.equal(parseFaults(fromBinary(FaultsSchema, bytes), 9), structuredClone(settings));
    }),
    { seed: 1 },
  );
});

test('rejects invalid faults and names the field', () => {
  const always = { kind: 1, scale: 1 };
  const outage = { first: always, down: always, up: always };
  const cases: [Parameters<typeof create<typeof FaultsSchema>>[1], RegExp][] = [
    [{ loss: 1.1 }, /^faults.loss/],
    [{ loss: Number.NaN }, /^faults.loss/],
    [{ outages: Array(17).fill(outage) }, /^faults.outages must have at most 16 entries/],
    [{ partitions: Array(17).fill({}) }, /^faults.partitions must have at most 16 entries/],
    [{ partitions: [{ nodes: { random: 10 } }] }, /^faults.partitions.nodes/],
    [{ partitions: [{ nodes: { nodes: [9] } }] }, /^faults.partitions.nodes/],
    [{ partitions: [{ nodes: { nodes: [1], random: 1 } }] }, /either listed or random/],
    [{ outages: [{ ...outage, down: undefined }] }, /^faults.outages.down.kind/],
    [{ outages: [{ ...outage, down: { kind: 2, scale: 1e-9 } }] }, /^faults.outages.down.scale/],
    [{ outages: [{ ...outage, up: { kind: 2, scale: Infinity } }] }, /must be finite/],
    [{ outages: [{ ...outage, up: { kind: 3, scale: 1, shape: 0 } }] }, /^faults.outages.up.shape/],
    [{ outages: [{ ...outage, first: { kind: 1, scale: -1 } }] }, /^faults.outages.first.scale/],
  ];
  for (const [message, problem] of cases) {
    assert.throws(() => parseFaults(create(FaultsSchema, message), 9), problem);
  }
});

test.run();
