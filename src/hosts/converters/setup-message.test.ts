import { deepStrictEqual } from 'node:assert';
import { create, fromBinary, toBinary } from '@bufbuild/protobuf';
import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { ConfigureRequestSchema, type FaultsSchema } from '../../base/gen/gossip/v1/host_pb.ts';
import { graphFromEdges } from '../../graph/index.ts';
import { BASE, configurations, epidemics } from '../../simulator/model/configuration.fixture.ts';
import flood from '../../simulator/model/protocols/builtin/flood.ts';
import { loadSetup, toSetup } from '../../simulator/model/setup.ts';
import { openCode } from '../../simulator/plugins/index.ts';
import { liveFlood } from '../server/live.fixture.ts';
import { configureRequest, parseSetupFromRequest } from './setup-message.ts';

const graph = graphFromEdges(9, Uint32Array.of(0), Uint32Array.of(1));
const graphWords = [1, 2, 3, 4];
const GOOD = configureRequest({ ...BASE, graph, graphWords }, 1, '');
const parse = (fields: object) =>
  parseSetupFromRequest(create(ConfigureRequestSchema, { ...GOOD, ...fields }));

test('hosts read the setup that the runner has sent', () => {
  const forShards = ({ start, redraw, tolerance, until, endsCutOff, weights, ...setup }) =>
    structuredClone({ ...setup, weights: [...(weights ?? [])] });
  fc.assert(
    fc.property(fc.oneof(configurations, epidemics), (drawn) => {
      fc.pre(drawn.graph.nodeCount >= 6);
      const configuration = { ...drawn, graphWords };
      const request = create(ConfigureRequestSchema, configureRequest(configuration, 1, ''));
      const bytes = toBinary(ConfigureRequestSchema, request);
      const read = parseSetupFromRequest(fromBinary(ConfigureRequestSchema, bytes));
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
    [{ settings: '{"beta":0.5}' }, /^behavior must have beta and gamma only in synchronous rounds/],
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
    [{ partitions: Array(3000).fill({}) }, /^faults.partitions must have at most 2016 entries/],
    [{ partitions: [{ nodes: { random: 10 } }] }, /^faults.partitions.nodes/],
    [{ partitions: [{ nodes: { nodes: [9] } }] }, /^faults.partitions.nodes/],
    [{ partitions: [{ nodes: { nodes: [1], random: 1 } }] }, /either "nodes" or "random/],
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

type Changes = Parameters<typeof liveFlood>[0];
const parseLive = (changes: Changes) => parse(configureRequest(liveFlood(changes), 1, ''));
const byNode = (first: number) => Float64Array.of(first, ...Array(9).fill(0));
const regionOf = new Uint32Array(10).fill(1, 5);

test('hosts read the setup of a live run', () => {
  const nodes = { kind: 'nodes', nodes: [3] } as const;
  const never = { kind: 'fixed', rounds: Infinity } as const;
  const outages = [{ nodes, first: never, down: never, up: never, forgets: true }];
  const slow = { nodes, delay: 5, from: 0, until: Infinity };
  const cases: Changes[] = [
    { latency: { kind: 'uniform', low: 1, high: 9 }, jitter: 5, upload: 1e6, warmUp: 7 },
    { latency: { kind: 'edges', delays: new Float64Array(20).fill(3) } },
    { latency: { kind: 'distance', latitudes: byNode(-0.5), longitudes: byNode(170) } },
    { latency: { kind: 'regions', count: 2, delays: Float64Array.of(1, 2, 3, 4), regionOf } },
    { start: { kind: 'values', values: byNode(-0) }, redraw: 'run', tolerance: 0.25 },
    { faults: { loss: 0.5, outages, partitions: [], slow: [slow] } },
  ];
  for (const changes of cases) {
    const { graph: _, ...read } = parseLive(changes);
    const { graph: __, ...sent } = toSetup(liveFlood(changes));
    deepStrictEqual(read, sent);
  }
  const values = Float64Array.from(Array(10).keys());
  deepStrictEqual(parseLive({ start: { kind: 'numbers' } }).start, { kind: 'values', values });
});

test('rejects invalid settings of a live run and names the field', async () => {
  for (const live of ['{', 'null', '1', '{"time":{}}', '['.repeat(1e6)]) {
    assert.throws(
      () => parse({ live }),
      /^the field "live" must be JSON-encoded plain data in which time\.isLive/,
    );
  }
  const delays = Float64Array.of(1);
  const cases: [Changes, RegExp][] = [
    [{ duration: Infinity }, /^time.duration/],
    [{ warmUp: -1 }, /^time.warm_up/],
    [{ items: 1e7 }, /^time.workload.items/],
    [{ upload: 0 }, /^time.network.upload/],
    [{ latency: { kind: 'edges', delays } }, /^time.network.latency.delays has 1 numbers/],
    [{ latency: { kind: 'regions', count: 1, delays, regionOf } }, /each pair of regions/],
    [{ latency: { kind: 'regions', count: 2, delays, regionOf } }, /each pair of regions/],
    [
      { latency: { kind: 'distance', latitudes: byNode(Number.NaN), longitudes: byNode(0) } },
      /latitudes must be finite/,
    ],
    [{ start: { kind: 'source', source: 'random', count: 11 } }, /^start must have source nodes/],
    [{ start: { kind: 'source', source: { node: 10 } } }, /^start must have source nodes/],
    [{ start: { kind: 'source', source: { nodes: [] } } }, /^start must have source nodes/],
    [{ start: { kind: 'source', source: { nodes: [0.5] } } }, /^start.source/],
  ];
  for (const [changes, problem] of cases) assert.throws(() => parseLive(changes), problem);
  const request = configureRequest(liveFlood(), 1, '') as { live: string };
  const setup = parse({ ...request, live: request.live.replace('flood', 'gossipsub') });
  const error = await loadSetup(setup, openCode()).catch((error) => error);
  assert.is(error.message, 'time.workload.parameters.d: it must be a finite number');
});

test('a setup may have a duration that was rounded beyond its bound', async () => {
  const setup = parse(configureRequest(liveFlood(), 1, ''));
  const minimum = 100 / 3;
  const maximum = 200 / 3;
  const wait = { type: 'duration', description: 'a wait', default: 50, minimum, maximum } as const;
  const protocol = { ...flood, parameters: { wait } };
  const problemOf = (wait: number) => {
    const workload = { ...setup.time!.workload, parameters: { wait } };
    const code = { ...openCode(), loadProtocol: async () => protocol };
    return loadSetup({ ...setup, time: { ...setup.time!, workload } }, code).then(
      () => null,
      ({ message }) => message.split(': ')[1],
    );
  };
  assert.equal(await Promise.all([33.332, 33.333, 66.667, 66.668].map(problemOf)), [
    'it must be at least 33.333ms',
    null,
    null,
    'it must be at most 66.667ms',
  ]);
});

test.run();
