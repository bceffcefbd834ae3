import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createClient } from '@connectrpc/connect';
import { createGrpcTransport } from '@connectrpc/connect-node';
import fc from 'fast-check';
import { startGossip } from '../../../src/apps/cli/command.fixture.ts';
import { Gossip } from '../../../src/base/gen/gossip/gossip_pb.ts';
import { BestService } from '../../../src/base/gen/gossip/v1/best_pb.ts';
import { ClusterService } from '../../../src/base/gen/gossip/v1/cluster_pb.ts';
import { EntryService } from '../../../src/base/gen/gossip/v1/entries_pb.ts';
import { HostService } from '../../../src/base/gen/gossip/v1/host_pb.ts';
import { MemberService } from '../../../src/base/gen/gossip/v1/members_pb.ts';
import { NeighborService, NodeService } from '../../../src/base/gen/gossip/v1/node_pb.ts';
import { SimulationService } from '../../../src/base/gen/gossip/v1/simulation_pb.ts';
import { Health } from '../../../src/base/gen/grpc/health/v1/health_pb.ts';
import { ServerReflection } from '../../../src/base/gen/grpc/reflection/v1/reflection_pb.ts';
import { isName } from '../../../src/base/schema/index.ts';
import { startProcesses } from '../../../src/hosts/executor/processes.ts';
import { SECRET } from '../../../src/hosts/server/live.fixture.ts';
import { checkTags } from '../../../src/member/membership/profile.ts';
import { withReadyState } from '../../../src/member/saved/ready-state.fixture.ts';
import { createSeal, type NoteInit, type Opened } from '../../../src/member/wire/seal.ts';
import { readNodeOptions } from '../../../src/node/environment.ts';
import { NODE, startNode } from '../../../src/node/served-node.fixture.ts';
import { beginRunning } from '../../../testing/running.ts';
import { temporaryFolder } from '../../../testing/temporary-folder.ts';
import { until } from '../../../testing/until.ts';
import { callsOf } from './calls.ts';
import { exchanges, framesOf, messagesOf } from './frames.ts';
import { oddRunnerOf } from './live.ts';
import { notesOverHttp, notesOverTcp } from './notes.ts';
import { startPeer } from './replies.ts';

/** Bytes, and their target port. */
export interface Input {
  readonly port: number;
  readonly bytes: Uint8Array;
}

/** A server in a separate process, the inputs for it, and the actions of its owner. */
export interface Target {
  readonly pid: number;
  readonly port: number;
  readonly inputs: fc.Arbitrary<Input>;
  /** Throws if the owner is served differently than without an attack. */
  run(): Promise<void>;
  /** Waits until the server has had so many hostile replies to its own calls. */
  untilReplies?(count: number, over: AbortSignal): Promise<void>;
  /** Kills the server, and throws unless it serves its owner from its saved state. */
  restart?(): Promise<void>;
  stop(): Promise<void>;
}

const COMMON = [Health, ServerReflection];
const to = (port: number, inputs: fc.Arbitrary<Uint8Array>) =>
  inputs.map((bytes) => ({ port, bytes }));
/** Only this check may stop the server. */
const without = (service: typeof HostService | typeof Gossip, name: string) => ({
  ...service,
  methods: service.methods.filter((method) => method.name !== name),
});

/** Starts a host whose owner runs a simulation. Attackers do not know its token. */
async function strangersToHost(): Promise<Target> {
  const { remotes, pids, token, kill } = await startProcesses(1);
  const [{ client, peerAddress }] = remotes;
  const port = portOf(client.address);
  const game = await beginRunning(remotes[0], token);
  return {
    pid: pids[0],
    port,
    inputs: fc.oneof(
      to(port, callsOf(port, [HostService, ...COMMON], {})),
      to(portOf(peerAddress), framesOf('')),
    ),
    run: game.run,
    stop: kill,
  };
}

/** Starts a host whose token attackers know. */
async function guestsOfHost(): Promise<Target> {
  const { remotes, pids, token, kill } = await startProcesses(1);
  const [{ client, peerAddress }] = remotes;
  const port = portOf(client.address);
  await (await beginRunning(remotes[0], token)).run();
  return {
    pid: pids[0],
    port,
    inputs: fc.oneof(
      to(port, callsOf(port, [without(HostService, 'Stop')], { 'gossip-token': token })),
      to(portOf(peerAddress), framesOf(token)),
    ),
    run: async () => void (await client.describe({})),
    stop: kill,
  };
}

/** Starts a host for live runs, with an odd runner. Attackers know the token of its peers. */
async function peersOfLiveHost(): Promise<Target> {
  const { remotes, pids, token, kill } = await startProcesses(1);
  const [{ client, peerAddress }] = remotes;
  const port = portOf(client.address);
  const frames = fc.oneof(messagesOf(SECRET), messagesOf(''), framesOf(SECRET));
  return {
    pid: pids[0],
    port,
    inputs: to(portOf(peerAddress), frames),
    run: oddRunnerOf({ port, peerAddress }, token),
    stop: kill,
  };
}

/** Starts a node with the published protocol. */
async function publishedNode(): Promise<Target> {
  const { child, listening, ended } = startNode(
    NODE,
    '--port',
    '0',
    '--peer-port',
    '0',
    '--host',
    '127.0.0.1',
  );
  const { port, peerPort } = await listening;
  const transport = createGrpcTransport({ baseUrl: `http://127.0.0.1:${port}` });
  const runner = createClient(Gossip, transport);
  return {
    pid: child.pid!,
    port,
    inputs: fc.oneof(
      to(port, callsOf(port, [without(Gossip, 'StopApplication'), ...COMMON], {})),
      to(peerPort, exchanges),
    ),
    run: async () => void (await runner.currentValue({})),
    async stop() {
      child.kill('SIGKILL');
      await ended;
    },
  };
}

const TOKEN = '0123456789abcdef';
const PEER_TOKEN = 'fedcba9876543210';

/**
 * Starts a node with a period, whose owner writes entries and reads them as a peer. Attackers know both tokens.
 *
 * @param variable gives it a seed or a neighbor, which is a port of this process
 * @param seed of that peer's hostile replies. Without it, the peer closes each connection
 */
async function nodeWithEntries(variable: 'JOIN' | 'NEIGHBORS', seed?: number): Promise<Target> {
  const peer = await startPeer(PEER_TOKEN);
  const { address } = peer;
  const variables = {
    HOSTNAME: 'a',
    [variable]: variable === 'JOIN' ? address : `x=${address}`,
    GOSSIP_PERIOD: '20ms',
    GOSSIP_TOKEN: TOKEN,
    PEER_TOKEN,
    STATE_FILE: join(temporaryFolder(), 'a.state'),
  };
  // An empty node that nobody answers would take no entries.
  await withReadyState(readNodeOptions(variables));
  let node = startNode(variables, '--port', '0', '--peer-port', '0');
  const { port, peerPort } = await node.listening;
  const transport = createGrpcTransport({ baseUrl: `http://127.0.0.1:${port}` });
  const entries = createClient(EntryService, transport);
  const members = createClient(MemberService, transport);
  const headers = { 'gossip-token': TOKEN };
  const seal = createSeal('owner', [PEER_TOKEN]);

  async function ask(note: NoteInit): Promise<Opened | null> {
    const request = seal.seal(note);
    return seal.open(await createClient(NeighborService, transport).exchange(request), request);
  }

  const { origin } = (await ask({}))!.sender;
  const receiver = { name: 'a', origin, port, peerPort, peerToken: PEER_TOKEN, peer: address };
  const notes = to(peerPort, notesOverTcp(receiver));
  const remind = seed === undefined ? undefined : peer.turnHostile(receiver, seed);
  let count = 0;

  async function checkMembers(): Promise<void> {
    const listed = (await members.list({}, { headers })).members;
    assert.equal(listed.find(({ name }) => name === 'a')?.status, 'alive');
    for (const { name, zone, tags, sinceMs } of listed) {
      assert.ok(isName(name) && (zone === '' || isName(zone)), `it lists ${name} in ${zone}`);
      assert.equal(checkTags(tags), null);
      assert.ok(Number.isSafeInteger(sinceMs), `${name} has its status since ${sinceMs}`);
    }
    await createClient(NodeService, transport).inspectNode({}, { headers });
  }

  /** A neighbor that has said that it leaves is called only after it has called. */
  function untilCalled(): Promise<void> {
    const before = peer.replies();
    return until('the node calls', () => remind!().then(() => peer.replies() > before));
  }

  async function kill(): Promise<void> {
    node.child.kill('SIGKILL');
    const { code, said } = await node.ended;
    if (code !== null) console.log(`the node has exited with ${code}: ${said.slice(-2000)}`);
  }

  return {
    pid: node.child.pid!,
    port,
    // The replies keep the node busy, so on a slow machine, health checks would queue behind a flood of their port.
    inputs: remind
      ? notes
      : fc.oneof(
          notes,
          to(port, notesOverHttp(receiver)),
          to(port, callsOf(port, [EntryService, MemberService], headers)),
          to(port, callsOf(port, [EntryService, MemberService, NeighborService], {})),
        ),
    async run() {
      const entry = { key: 'of the owner', value: `${++count}` };
      await entries.put(entry, { headers });
      assert.equal((await entries.get(entry, { headers })).value, entry.value);
      const received: string[] = [];
      for (let after = 0, end = 1; after < end; ) {
        const reply = await ask({ repair: { origin, after, maxBytes: 2 ** 20 } });
        assert.ok(reply, 'peers refuse the notes of the node');
        const { writes, through, position } = reply.note;
        received.push(...writes.filter(({ key }) => key === entry.key).map(({ value }) => value!));
        [after, end] = [through, position];
      }
      assert.deepEqual(received, [entry.value]);
      await checkMembers();
    },
    async untilReplies(wanted, over) {
      while (!over.aborted && remind && peer.replies() < wanted) await untilCalled();
    },
    async restart() {
      await kill();
      // To the next start, the peer's gaps for this one are ordinary deletes.
      const resume = peer.pause();
      // Its records have these ports.
      node = startNode(variables, '--port', `${port}`, '--peer-port', `${peerPort}`);
      assert.ok('port' in (await Promise.race([node.listening, node.ended])), 'it does not start');
      const { value } = await entries.get({ key: 'of the owner' }, { headers });
      assert.equal(value, `${count}`);
      resume();
      if (remind) await untilCalled();
      await checkMembers();
    },
    async stop() {
      await kill();
      peer.close();
    },
  };
}

const KARATE = 'examples/karate.yaml';

const simulationOf = (seed: number) => `apiVersion: gossip.io/v1
kind: Simulation
metadata: {name: owner}
spec: {graphSelector: {matchLabels: {series: examples}}, repetitions: 3, seed: ${seed}}
`;

/** Starts a page whose owner starts simulations. Attackers do not know its token. */
async function strangersToPage(): Promise<Target> {
  const folder = mkdtempSync(join(tmpdir(), 'gossip-fuzz-'));
  process.env.GOSSIP_TOKEN = TOKEN;
  const { child, ended } = startGossip(
    'serve',
    '--port',
    '0',
    '--allow-start',
    '--results',
    folder,
  );
  const port = await new Promise<number>((resolve) => {
    child.stdout!.on('data', (text) => resolve(Number(/:(\d+)\/\n/.exec(text)?.[1])));
  });
  const transport = createGrpcTransport({ baseUrl: `http://127.0.0.1:${port}` });
  const page = createClient(SimulationService, transport);
  const memory = join(folder, 'memory');
  let seed = 0;
  return {
    pid: child.pid!,
    port,
    inputs: to(
      port,
      callsOf(port, [SimulationService, BestService, ClusterService, ...COMMON], {}),
    ),
    async run() {
      const content = Buffer.from(simulationOf(++seed));
      const options = { headers: { 'gossip-token': TOKEN } };
      const { jobs } = await page.startSimulations(
        { files: [{ name: 's.yaml', content }], examples: ['karate'] },
        options,
      );
      for await (const _ of page.followSimulation({ id: jobs[0].id }, options));
      const file = join(folder, 's.yaml');
      writeFileSync(file, content);
      const simulated = await startGossip('run', KARATE, file, '--results', memory).ended;
      const [rows, expected] = [folder, memory].map((results) =>
        readFileSync(join(results, jobs[0].folder, 'runs.csv'), 'utf8'),
      );
      if (rows !== expected) throw new Error(`the page plays other runs than ${simulated.stdout}`);
    },
    async stop() {
      child.kill('SIGKILL');
      await ended;
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

function portOf(address: string): number {
  return Number(address.slice(address.lastIndexOf(':') + 1));
}

/** Starts each server, by name. */
export const TARGETS: Readonly<Record<string, (seed: number) => Promise<Target>>> = {
  'strangers to a host': strangersToHost,
  'guests of a host': guestsOfHost,
  'peers of a live host': peersOfLiveHost,
  'a published node': publishedNode,
  'a member with entries': () => nodeWithEntries('JOIN'),
  'a node of a graph with entries': () => nodeWithEntries('NEIGHBORS'),
  'a member with a hostile seed': (seed) => nodeWithEntries('JOIN', seed),
  'a node of a graph with a hostile neighbor': (seed) => nodeWithEntries('NEIGHBORS', seed),
  'strangers to the page': strangersToPage,
};
