import { setTimeout as sleep } from 'node:timers/promises';
import { createClient, createRouterTransport } from '@connectrpc/connect';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { Aggregate } from '../../../base/gen/gossip/v1/host_pb.ts';
import {
  SimulationService,
  type WatchHostsResponse,
} from '../../../base/gen/gossip/v1/simulation_pb.ts';
import { VERSION } from '../../../base/runtime/index.ts';
import { graphFromEdges } from '../../../graph/csr.ts';
import { configureRequest } from '../../../hosts/converters/setup-message.ts';
import { openHosts } from '../../../hosts/executor/addresses.ts';
import type { Processes } from '../../../hosts/executor/processes.ts';
import { KARATE, settings, withHosts } from '../../../hosts/server/host.fixture.ts';
import { liveDriverOf } from '../../../hosts/server/live.fixture.ts';
import { type ServedHost, serveHost } from '../../../hosts/server/serve-host.ts';
import { sendRaw, withNode } from '../../../node/served-node.fixture.ts';
import { freePort } from '../../../server/free-port.fixture.ts';
import { timedTest, within } from '../../../server/within.fixture.ts';
import { createHost } from '../../../simulator/engine/index.ts';
import type { HostConfiguration } from '../../../simulator/model/index.ts';
import { createHistoryDecoder } from '../replay/history-decoder.ts';
import { createHosts } from './hosts.ts';
import { countingProxy } from './proxy.fixture.ts';

const watchOnly = (addresses, token, signal) =>
  createHosts({ addresses, identity: { token }, readOnlyReason: 'no' }, false, signal).handlers;

/** Creates a watcher that collects the messages it receives. */
function watcher(addresses: readonly string[], token: string) {
  const ending = new AbortController();
  const transport = createRouterTransport(({ service }) => {
    service(SimulationService, watchOnly(addresses, token, ending.signal));
  });
  const client = createClient(SimulationService, transport);

  return {
    close: () => ending.abort(),
    watch(request = {}) {
      const stopping = new AbortController();
      const reported: WatchHostsResponse[] = [];
      const decoder = createHistoryDecoder();
      const over = (async () => {
        for await (const message of client.watchHosts(request, { signal: stopping.signal })) {
          reported.push(message);
          if (message.part !== undefined) decoder.add(message.part);
        }
      })().catch((error) => {
        if (!stopping.signal.aborted) throw error;
      });
      return {
        reported,
        decoder,
        graphs: () => reported.flatMap(({ graph }) => graph ?? []),
        nodeServices: () => reported.findLast(({ nodeServices }) => nodeServices)?.nodeServices,
        problems: () => reported.at(-1)?.problems ?? [],
        lastRound: () => decoder.rounds.at(-1)?.round ?? null,
        async end() {
          stopping.abort();
          await over;
        },
      };
    },
  };
}

async function until(what: string, holds: () => boolean): Promise<void> {
  const patience = (async () => {
    while (!holds()) await sleep(10);
  })();
  await within(what, patience);
}

/** Drives processes that share the nodes evenly. */
function drive(
  { remotes }: Processes,
  of: HostConfiguration,
  epoch: number,
  names: string[],
  token = '',
) {
  const { nodeCount } = of.graph;
  const ranges = remotes.map((_, index) => ({
    first: Math.floor((index * nodeCount) / remotes.length),
    end: Math.floor(((index + 1) * nodeCount) / remotes.length),
  }));
  const peers = ranges.map((nodes, index) => ({ nodes, address: remotes[index].peerAddress }));
  const each = (call: (index: number) => Promise<unknown>) => Promise.all(ranges.keys().map(call));
  return {
    configure: () =>
      each((index) =>
        remotes[index].client.configure({
          ...configureRequest(of, epoch, token),
          names,
          peers,
          nodes: [ranges[index]],
        }),
      ),
    runRounds: (
      repetition: number,
      firstRound: number,
      rounds: number,
      start: readonly number[] = [],
    ) =>
      each((index) =>
        remotes[index].client.play({
          epoch: BigInt(epoch),
          repetition,
          firstRound,
          rounds,
          start: [...start],
        }),
      ),
  };
}

/** Returns the values by round, from round 0, executed in memory. */
async function inMemory(of: HostConfiguration, repetition: number, rounds: number) {
  const host = createHost();
  await host.configure(of);
  await host.reset(repetition);
  const values = [Array.from(await host.values())];
  for (let round = 1; round <= rounds; round++) {
    await host.runRound(round);
    values.push(Array.from(await host.values()));
  }
  return values;
}

const NAMES = Array.from({ length: KARATE.nodeCount }, (_, node) => `m${node + 1}`);

const TOKEN = 'secret';

/** Two hosts, shared by all tests. Each simulation has its own epoch. */
let served: ServedHost[];
let processes: Processes;
test.before(async () => {
  const ports = { host: '127.0.0.1', port: 0, peerPort: 0 };
  const options = { ...ports, token: TOKEN, version: VERSION.gossip, allowOrigins: [], log() {} };
  served = await Promise.all([serveHost(options), serveHost(options)]);
  const addresses = served.map(({ port }) => `127.0.0.1:${port}`);
  processes = await openHosts(addresses, { token: TOKEN });
});
test.after(async () => {
  await processes.kill();
  await Promise.all(served.map((host) => host.stop(1000)));
});

// Must be the first test, since the hosts are still waiting for a runner.
timedTest('hosts: sends the graph, then the same rounds as in memory', async () => {
  const proxies = await Promise.all(
    processes.remotes.map(({ client }) => countingProxy(client.address)),
  );
  const watching = watcher(
    proxies.map(({ address }) => address),
    TOKEN,
  );
  try {
    const of = settings({ memory: 'complex', aggregate: 'minimum' });
    const simulated = await inMemory(of, 1, 6);
    const driver = drive(processes, of, 1, NAMES);
    const one = watching.watch();
    await until('both wait', () => one.problems().length === 2);
    assert.equal(
      one.problems(),
      proxies.map(
        ({ address }) => `the host at ${address} is waiting for a runner to start a simulation`,
      ),
    );
    await driver.configure();
    await driver.runRounds(1, 1, 1, simulated[0]);
    await until('the first round', () => one.lastRound() === 1);
    assert.equal(one.problems(), []);
    const [graph] = one.graphs();
    assert.equal(graph.names, NAMES);
    assert.is(graph.sources.length, KARATE.edgeCount);
    const again = graphFromEdges(
      graph.names.length,
      Uint32Array.from(graph.sources),
      Uint32Array.from(graph.targets),
    );
    assert.equal(again.neighbors, KARATE.neighbors);
    assert.is(graph.x.length, 34);
    assert.is(new Set(graph.communities).size > 1, true);
    assert.is(one.decoder.beginning?.aggregate, Aggregate.MINIMUM);

    await driver.runRounds(1, 2, 3);
    await until('three more', () => one.lastRound() === 4);
    const values = (round: number) =>
      Array.from(one.decoder.codes(round), (code) => one.decoder.valueOf(code));
    for (const round of [1, 2, 3, 4]) assert.equal(values(round), simulated[round]);

    const two = watching.watch();
    await until('who comes later', () => two.lastRound() === 4);
    assert.is(two.graphs().length, 1);
    assert.equal(
      proxies.map(({ opened }) => opened()),
      [1, 1],
    );
    await one.end();
    await driver.runRounds(1, 5, 2);
    await until('the last completed round', () => two.lastRound() === 6);
    assert.is(two.decoder.rounds.at(-1)?.distinct, new Set(simulated[6]).size);
    await two.end();
    await until('nobody watches', () => proxies.every(({ open }) => open() === 0));
  } finally {
    watching.close();
    for (const proxy of proxies) proxy.close();
  }
});

timedTest('hosts: follows the next run and simulation, and reconnects to a lost host', async () => {
  const [{ client }, other] = processes.remotes;
  const proxy = await countingProxy(other.client.address);
  const watching = watcher([client.address, proxy.address], TOKEN);
  try {
    const of = settings({ aggregate: 'mean', tolerance: 0.01 });
    const simulated = await inMemory(of, 1, 3);
    const driver = drive(processes, of, 2, NAMES);
    await driver.configure();
    await driver.runRounds(1, 1, 3, simulated[0]);
    const seen = watching.watch();
    await until('the round before', () => seen.lastRound() === 3);
    assert.is(seen.decoder.beginning?.aggregate, Aggregate.MEAN);

    await driver.runRounds(2, 1, 2, simulated[0]);
    await until('another run', () => seen.decoder.beginning?.place?.run === 2);
    await until('its second round', () => seen.lastRound() === 2);

    proxy.cut();
    await until('it is away', () => seen.problems().length === 1);
    assert.match(seen.problems()[0], `the host at ${proxy.address} does not answer`);
    proxy.mend();
    await until('it is back', () => seen.problems().length === 0);

    const before = seen.graphs().length;
    const path = graphFromEdges(4, Uint32Array.of(0, 1, 2), Uint32Array.of(1, 2, 3));
    const anew = drive(processes, settings({ graph: path }), 3, ['<b>a</b>', 'b', 'c', 'd']);
    await anew.configure();
    await anew.runRounds(2, 1, 1, [4, 3, 2, 1]);
    await until('the graph of the next simulation', () => seen.graphs().length > before);
    await until('its first round', () => seen.decoder.beginning?.nodes === 4);
    const { names, sources, targets } = seen.graphs().at(-1)!;
    assert.equal(names, ['<b>a</b>', 'b', 'c', 'd']);
    assert.equal(
      [sources, targets],
      [
        [0, 1, 2],
        [1, 2, 3],
      ],
    );
    await seen.end();
  } finally {
    watching.close();
    proxy.close();
  }
});

timedTest('hosts: notices a new host at the same address with the same epoch', async () => {
  // Simulates a restarted host.
  const each = processes.remotes.map((remote) => ({ ...processes, remotes: [remote] }));
  const proxy = await countingProxy(processes.remotes[0].client.address);
  const watching = watcher([proxy.address], TOKEN);
  try {
    const path = (nodes: number) =>
      settings({
        graph: graphFromEdges(
          nodes,
          Uint32Array.from({ length: nodes - 1 }, (_, node) => node),
          Uint32Array.from({ length: nodes - 1 }, (_, node) => node + 1),
        ),
      });
    const seen = watching.watch();
    for (const [index, nodes] of [3, 4].entries()) {
      const names = Array.from({ length: nodes }, (_, node) => `n${node}`);
      const driver = drive(each[index], path(nodes), 4, names);
      await driver.configure();
      proxy.cut();
      proxy.mend(processes.remotes[index].client.address);
      await driver.runRounds(1, 1, 1, [...names.keys()]);
      await until(`a path of ${nodes}`, () => seen.decoder.beginning?.nodes === nodes);
      assert.equal(seen.graphs().at(-1)?.names, names);
    }
    await seen.end();
  } finally {
    watching.close();
    proxy.close();
  }
});

timedTest('hosts: reports hosts that cannot be watched', async () => {
  const [{ client }] = processes.remotes;
  const nobody = `127.0.0.1:${await freePort()}`;
  const said = async (addresses: string[], token: string, words: RegExp) => {
    const watching = watcher(addresses, token);
    const seen = watching.watch();
    await until(`${words}`, () => seen.problems().some((problem) => words.test(problem)));
    await seen.end();
    watching.close();
  };
  const of = settings();
  const driver = drive(processes, of, 5, NAMES);
  await driver.configure();
  await driver.runRounds(1, 1, 1, (await inMemory(of, 1, 0))[0]);
  await said([nobody], '', new RegExp(`^the host at ${nobody} does not answer`));
  await said([client.address], 'another', /requires a token: set GOSSIP_HOSTS_TOKEN/);
  await said(
    [client.address],
    TOKEN,
    /^none of these hosts has node 17 of the graph's 34 nodes \(numbered from 0\): list all hosts/,
  );
  const none = watcher([], '');
  const call = createClient(
    SimulationService,
    createRouterTransport(({ service }) => {
      service(SimulationService, watchOnly([], '', new AbortController().signal));
    }),
  );
  none.close();
  try {
    for await (const _ of call.watchHosts({})) assert.unreachable();
    assert.unreachable();
  } catch (error) {
    assert.match((error as Error).message, 'run gossip serve --hosts');
  }
});

timedTest('hosts: says that a host is in a live run, and how to watch it', () =>
  withHosts(1, async (started) => {
    const address = `127.0.0.1:${started[0].port}`;
    const watching = watcher([address], '');
    try {
      const one = watching.watch();
      await until('it waits', () => /waiting for a runner/.test(one.problems()[0]));
      const driver = liveDriverOf(started);
      await driver.configure();
      const run = await driver.start();
      await until('it is live', () => /is in a live run/.test(one.problems()[0]));
      assert.match(one.problems()[0], `run gossip inspect ${address} --watch`);
      await run.end();
      await one.end();
    } finally {
      watching.close();
    }
  }),
);

timedTest('hosts: follows node services, and drops one that stops', () => {
  const pair = { NODE_VALUE: '9', ALGORITHM: 'default_memory' };
  return withNode({ ...pair, HOSTNAME: 'a', NEIGHBORS: 'b,unlisted' }, {}, (a) =>
    withNode({ ...pair, HOSTNAME: 'b', NEIGHBORS: 'a' }, {}, async (b) => {
      const watching = watcher([`127.0.0.1:${b.port}`, `127.0.0.1:${a.port}`], '');
      const seen = watching.watch();
      const latest = seen.nodeServices;
      try {
        await until('both answer', () => latest()?.nodes.length === 2);
        const { names, sources, targets } = latest().graph;
        assert.equal([names, sources, targets, seen.problems()], [['b', 'a'], [0], [1], []]);
        await sendRaw(a.peerPort, 'b:4');
        await until('the new value', () => latest().nodes[1].value === 4);
        const { history, neighbors } = latest().nodes[1];
        assert.equal(
          [history, neighbors.map(({ weight }) => weight)],
          [
            [9, 4],
            [0.5, 1],
          ],
        );
        await b.stop();
        await until('one is left', () => latest().graph.names.join() === 'a');
        await until('its problem', () => seen.problems()[0]?.includes(`at 127.0.0.1:${b.port}`));
        await a.stop();
        await until('none is left', () => latest().nodes.length === 0);
      } finally {
        await seen.end();
        watching.close();
      }
    }),
  );
});

timedTest('hosts: on request, keeps a node service that stopped while nobody watched', () =>
  withNode({ HOSTNAME: 'a', NEIGHBORS: 'b' }, {}, async (a) => {
    const watching = watcher([`127.0.0.1:${a.port}`], '');
    let seen = watching.watch({ includesDownNodes: true });
    try {
      await until('it answers', () => seen.nodeServices()?.isDown[0] === false);
      const before = seen.nodeServices();
      await seen.end();
      await a.stop();
      seen = watching.watch({ includesDownNodes: true });
      await until('the first report', () => seen.nodeServices() !== undefined);
      assert.equal(seen.nodeServices(), { ...before, isDown: [true] });
      await until('its problem', () => seen.problems().length > 0);
      assert.match(seen.problems()[0], `node a at 127.0.0.1:${a.port} does not answer`);
    } finally {
      await seen.end();
      watching.close();
    }
  }),
);

test.run();
