import { create, fromBinary, toBinary } from '@bufbuild/protobuf';
import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { ConfigureRequestSchema, type FaultsSchema } from '../../../base/gen/gossip/v1/host_pb.ts';
import { graphFromEdges } from '../../../graph/index.ts';
import { BASE, configurations } from '../../../model/configuration.fixture.ts';
import { toSetup } from '../../../model/setup.ts';
import { configureRequest, setupOfRequest } from './setup-message.ts';

const graph = graphFromEdges(9, Uint32Array.of(0), Uint32Array.of(1));
const graphWords = [1, 2, 3, 4];
const GOOD = configureRequest({ ...BASE, graph, graphWords }, 1, '');
const parse = (fields: object) =>
  setupOfRequest(create(ConfigureRequestSchema, { ...GOOD, ...fields }));

test('hosts read the setup that the runner has sent', () => {
  const forShards = ({ start, redraw, tolerance, until, endsCutOff, weights, ...setup }) =>
    structuredClone({ ...setup, weights: [...(weights ?? [])] });
  fc.assert(
    fc.property(configurations, (drawn) => {
      fc.pre(drawn.graph.nodeCount >= 6);
      const configuration = { ...drawn, graphWords };
      const request = create(ConfigureRequestSchema, configureRequest(configuration, 1, ''));
      const bytes = toBinary(ConfigureRequestSchema, request);
      const read = setupOfRequest(fromBinary(ConfigureRequestSchema, bytes));
      assert.equal(forShards(read), forShards(toSetup(configuration)));
    }),
    { seed: 1 },
  );
});

test('rejects an invalid behavior and names the field', () => {
  const cases: [object, RegExp][] = [
    [{ protocol: '' }, /^behavior.protocol must not be empty/],
    [{ fanOut: 0 }, /^behavior.fan_out: /],
    [{ fanOut: 1001 }, /^behavior.fan_out: /],
    [{ interest: { k: 0 } }, /^behavior.interest.k: /],
    [{ settings: '{"unknown":1}' }, /^behavior: Unrecognized key: "unknown"/],
    [{ settings: '{' }, /^behavior.settings must be a JSON object/],
    [{ settings: '1' }, /^behavior.settings must be a JSON object/],
    [{ learning: {} }, /^behavior.learning.strategy must not be empty/],
    [
      { learning: { strategy: 'a', measures: { hubScore: { values: [1] } } } },
      /^behavior.learning.measures.hubScore has 1 numbers, but graph.neighbors has 2/,
    ],
    [{ learning: { strategy: 'a', numbers: [1] } }, /^behavior.learning.numbers has 1 numbers/],
  ];
  for (const [fields, problem] of cases) {
    assert.throws(() => parse({ behavior: { protocol: 'push', fanOut: 1, ...fields } }), problem);
  }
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
    assert.throws(() => parse({ faults: message }), problem);
  }
});

test.run();
