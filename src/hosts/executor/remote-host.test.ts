import { fromBinary } from '@bufbuild/protobuf';
import { createClient, createRouterTransport } from '@connectrpc/connect';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import {
  ConfigureRequestSchema,
  HostService,
  type PlayResponse,
} from '../../base/gen/gossip/v1/host_pb.ts';
import { Health } from '../../base/gen/grpc/health/v1/health_pb.ts';
import { deriveKey, sequence } from '../../base/random/index.ts';
import { contentHash } from '../../graph/content-hash.ts';
import { randomRegular } from '../../graph/generators/index.ts';
import { standardServices } from '../../server/http/connect/standard-services.ts';
import { createHost } from '../../simulator/engine/host.ts';
import type { HostConfiguration } from '../../simulator/model/configuration.ts';
import { executeRun, type RunSettings } from '../../simulator/run/executors/execute-run.ts';
import { hostService } from '../server/host-service.ts';
import { createLiveHost } from '../server/live-host.ts';
import { createSimulationHost } from '../server/simulation-host.ts';
import { createReliable, createTcp, type Transport } from '../transport/index.ts';
import { allFaults, createFaulty, type TransportFaults } from '../transport/testing/faulty.ts';
import { createRemoteHosts } from './remote-host.ts';
import type { RemoteProcess } from './remote-process.ts';

const NODES = 60;
const GRAPH = randomRegular(NODES, 4, sequence(deriveKey([1])));
/**
 * Deadline of an attempt, in milliseconds. It is short, so that lost exchanges are retried soon, as are those that wait
 * for their turn.
 */
const DEADLINE = 25;
/** Attempts that a slow machine does not use up, although each has this deadline. */
const ENOUGH = 2000;
const RUN: RunSettings = { maxRounds: 1000, aggregate: 'minimum' };

function configuration(more: Partial<HostConfiguration> = {}): HostConfiguration {
  return {
    graph: GRAPH,
    graphWords: [...contentHash(GRAPH)].slice(0, 4),
    seed: 3,
    weights: null,
    memory: 'none',
    priorPartnerFactor: 0.5,
    aggregate: 'minimum',
    schedule: 'ascending',
    start: { kind: 'numbers' },
    redraw: 'graph',
    tolerance: 0.001,
    ...more,
  };
}

/** Creates a host in this process that exchanges over TCP with these faults. */
async function hostWith(faults: TransportFaults, attempts: number) {
  const faulty = createFaulty(createTcp(), faults);
  const impatient: Transport = {
    ...faulty,
    get traffic() {
      return faulty.traffic;
    },
    send: (peer, request, done, _, cost) => faulty.send(peer, request, done, DEADLINE, cost),
  };
  const transport = createReliable(impatient, { attempts, pause: 1, maxBackoffMs: 20 });
  const host = createSimulationHost(transport);
  const peerAddress = await transport.listen((request) => host.answer(request));
  const stopping = new AbortController().signal;
  const process = { version: '', peerPort: 1, token: '', useToken() {}, stop() {}, stopping };
  const router = createRouterTransport((routes) => {
    hostService(
      routes,
      host,
      process,
      createLiveHost(createTcp(), () => null),
    );
    standardServices(routes, stopping);
  });
  const service = createClient(HostService, router);
  const client: RemoteProcess['client'] = {
    address: peerAddress,
    check: () => createClient(Health, router).check({}),
    describe: (_, timeoutMs) => service.describe({}, { timeoutMs }),
    configure: (request) =>
      service.configure(
        request instanceof Uint8Array ? fromBinary(ConfigureRequestSchema, request) : request,
      ),
    play: (request) => service.play(request),
    stop: () => service.stop({}),
    close() {},
  };
  return { client, peerAddress, transport };
}

/** Runs a test with three such hosts. */
async function withHosts(
  faults: (index: number) => TransportFaults,
  attempts: (index: number) => number,
  use: (processes: RemoteProcess[]) => Promise<void>,
): Promise<void> {
  const hosts = await Promise.all(
    [0, 1, 2].map((index) => hostWith(faults(index), attempts(index))),
  );
  try {
    await use(hosts);
  } finally {
    await Promise.all(hosts.map(({ transport }) => transport.close(0)));
  }
}

async function inMemory(what: HostConfiguration, repetition: number) {
  const host = createHost();
  await host.configure(what);
  return simulate(host, repetition);
}

/** Returns the outcome of a run and all values after each of its rounds. */
async function simulate(host: Parameters<typeof executeRun>[0], repetition: number) {
  const rounds: number[][] = [];
  const onRound = (_: number, values: Float64Array) => void rounds.push([...values]);
  return { ...(await executeRun(host, RUN, repetition, undefined, onRound)), rounds };
}

test('the trace is the same if a fifth of the frames is delayed, lost, duplicated or cut', () =>
  withHosts(
    (index) => allFaults(index + 1, 0.04),
    () => ENOUGH,
    async (processes) => {
      const remote = createRemoteHosts(processes, 7);
      let retries = 0;
      for (const what of [
        configuration(),
        configuration({ schedule: 'synchronous' }),
        configuration({ schedule: 'random', memory: 'complex' }),
        configuration({ schedule: 'synchronous', memory: 'complex' }),
      ]) {
        const [run] = await remote.configure(what);
        const outcome = await simulate(run, 1);
        assert.ok(outcome.converged && outcome.rounds.length > 3);
        assert.equal(outcome, await inMemory(what, 1));
        const traffic = run.traffic();
        const counted = traffic.latencies.reduce((sum, count) => sum + count, 0);
        assert.ok(
          traffic.bytes > outcome.counts.exchanges && counted > outcome.counts.exchanges / 2,
        );
        retries += traffic.retries;
      }
      // Checks that faults have happened.
      assert.ok(retries > 10, String(retries));
    },
  ));

test('parallel runs with faults have the same traces as without, also when one is reused', () =>
  withHosts(
    (index) => allFaults(index + 7, 0.01),
    () => ENOUGH,
    async (processes) => {
      const remote = createRemoteHosts(processes, 7);
      const graph = randomRegular(30, 4, sequence(deriveKey([1])));
      const what = configuration({ graph, schedule: 'shuffled', memory: 'plain' });
      const runs = await remote.configure(what, 4);
      assert.is(runs.length, 4);
      let next = 1;
      await Promise.all(
        runs.map(async (remoteRun) => {
          while (next <= 12) {
            const repetition = next++;
            assert.equal(await simulate(remoteRun, repetition), await inMemory(what, repetition));
          }
        }),
      );
    },
  ));

test('an exchange that fails after all retries fails the run and is named', () =>
  withHosts(
    (index) => ({ seed: 1, dropRequest: index === 1 ? 1 : 0 }),
    (index) => (index === 1 ? 3 : ENOUGH),
    async (processes) => {
      const remote = createRemoteHosts(processes, 20);
      const [run] = await remote.configure(configuration());
      const error = await executeRun(run, RUN, 1).catch((reason: Error) => reason);
      assert.instance(error, Error);
      assert.match(
        (error as Error).message,
        /^rounds 1 to 4: .*round \d: the exchange of node (2|3)\d with node \d+ failed: .*no answer within the deadline \(tried 3 times\)$/,
      );
    },
  ));

test('rejects an answer without all rounds and nodes, and names the host', () =>
  withHosts(
    () => ({ seed: 1 }),
    () => ENOUGH,
    async (processes) => {
      const [first, second, third] = processes;
      const broken: ((response: PlayResponse) => void)[] = [
        ({ rounds }) => rounds.pop(),
        ({ rounds }) => rounds[0].values.pop(),
        ({ rounds }) => rounds[1].participations.push(1),
        ({ rounds }) => rounds.reverse(),
      ];
      for (const spoil of broken) {
        const client: RemoteProcess['client'] = {
          ...second.client,
          async play(request) {
            const response = await second.client.play(request);
            spoil(response);
            return response;
          },
        };
        const remote = createRemoteHosts([first, { ...second, client }, third], 20);
        const [run] = await remote.configure(configuration());
        const error = await executeRun(run, RUN, 1).catch((reason: Error) => reason);
        assert.is(
          (error as Error).message,
          `rounds 1 to 4: the host at ${second.peerAddress} did not return all rounds and nodes`,
        );
      }
    },
  ));

test.run();
