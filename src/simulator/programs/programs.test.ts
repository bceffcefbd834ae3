import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { needs } from '../../base/needs.fixture.ts';
import { slow } from '../../base/slow.fixture.ts';
import { buildFromEdges } from '../../graph/csr.ts';
import { outage } from '../engine/events/membership.fixture.ts';
import { broadcastOf, runTraced } from '../engine/events/run.fixture.ts';
import flood from '../model/protocols/builtin/flood.ts';
import { canSuspend } from './coroutine.ts';
import { loadWasmProtocol } from './index.ts';
import { findItems } from './messages.ts';
import type { Launch } from './program.ts';
import { createProgramProtocol, readDeclaration } from './program-protocol.ts';
import { floodModule } from './programs.fixture.ts';
import { compileProgram } from './wasm-program.ts';

const withModules = needs(test, 'Node 24');

/** Returns a connected graph: a random tree with some more random edges. */
function randomGraph(seed: number) {
  let state = seed;
  const below = (limit: number) => {
    state = (state * 48271) % 2147483647;
    return state % limit;
  };
  const nodeCount = 5 + below(30);
  const sources = Uint32Array.from(
    { length: 2 * nodeCount },
    (_, at) => 1 + (at % (nodeCount - 1)),
  );
  return buildFromEdges(
    nodeCount,
    sources,
    sources.map((node) => below(node)),
  ).graph;
}

const NO_FAULTS = { loss: 0, outages: [], partitions: [] };
const floodBytes = await floodModule();
const flooding = canSuspend() && loadWasmProtocol(floodBytes);

/** Returns the flooding program without the lines of its output that match `hidden`, and records its use. */
function watchFlooding(hidden = /^$/) {
  const launchModule = compileProgram(floodBytes);
  const seen = { started: 0, closed: 0, inputs: [], lines: [] };
  const launch: Launch = (environment) => {
    const instance = launchModule(environment);
    seen.started++;
    return {
      step(now, line) {
        if (line !== undefined) seen.lines.push(line);
        if (line !== undefined) seen.inputs.push(JSON.parse(line).body);
        const step = instance.step(now, line);
        return { ...step, lines: step.lines.filter((text) => !hidden.test(text)) };
      },
      close() {
        seen.closed++;
        instance.close();
      },
    };
  };
  return { launch, seen };
}

withModules(
  'a flooding program has exactly the delivery times of flood, on 20 random graphs',
  () => {
    for (let seed = 1; seed <= 20; seed++) {
      const graph = randomGraph(seed);
      const count = graph.nodeCount;
      const delays = Float64Array.from(
        { length: count * count },
        (_, at) => 1000 + ((at * 7919) % 90_001),
      );
      const regionOf = Uint32Array.from({ length: count }, (_, node) => node);
      const changes = { graph, items: 3, latency: { kind: 'regions', count, delays, regionOf } };
      const [program, model] = [flooding, flood].map((code) =>
        runTraced(broadcastOf(code, changes)),
      );
      assert.is(program.spread.delivered, 3 * (count - 1));
      assert.equal(program.spread.times, model.spread.times);
      assert.equal(program.spread.curve, model.spread.curve);
      assert.is(program.traffic.messages, model.traffic.messages);
    }
  },
);

withModules(
  'duplicates and hops are unknown unless the program reports its deliveries',
  async () => {
    const graph = randomGraph(1);
    const { spread } = runTraced(broadcastOf(flooding, { graph }));
    assert.equal([spread.duplicates, spread.firstDuplicates, spread.hops], [null, null, null]);

    const lonely = runTraced(broadcastOf(flooding, { graph, faults: { ...NO_FAULTS, loss: 1 } }));
    assert.equal([lonely.spread.delivered, lonely.spread.duplicates], [0, null]);

    // The source reports its item too, with the client as the sender.
    const report = `send("gossip", '"type":"deliver","message":' + item + ',"from":"' + from + '"')`;
    const reporting = loadWasmProtocol(await floodModule(report, { reports: ['deliveries'] }));
    const [program, model] = [reporting, flood].map((code) =>
      runTraced(broadcastOf(code, { graph })),
    );
    assert.equal(
      [program.spread.hops, program.spread.times],
      [model.spread.hops, model.spread.times],
    );
    assert.is(program.spread.duplicates, 0);
  },
);

withModules(
  'with faults, a program delivers like flood, and each of its instances is closed',
  () => {
    const graph = randomGraph(4);
    const join = { nodes: { kind: 'nodes', nodes: [2] }, at: 1e6, over: 0, contact: null };
    for (const [name, changes, moreInstances] of [
      ['crash', { outages: [outage([2], 1)] }, 0],
      ['pause', { outages: [outage([2], 0, 1, { isPause: true })] }, 0],
      ['recovery', { outages: [outage([2], 1, 1)] }, 0],
      ['restart', { outages: [outage([2], 1, 1, { forgets: true })] }, 1],
      ['late join', { join: [join] }, 0],
    ]) {
      for (const warmUp of [0, 2e6]) {
        const { launch, seen } = watchFlooding();
        const settings = { graph, items: 2, warmUp, faults: { ...NO_FAULTS, ...changes } };
        const program = runTraced(broadcastOf(createProgramProtocol(launch, undefined), settings));
        const model = runTraced(broadcastOf(flood, settings));
        assert.equal(program.spread.curve, model.spread.curve, name);
        assert.equal([seen.started, seen.closed], Array(2).fill(graph.nodeCount + moreInstances));
      }
    }
  },
);

withModules('a program that does not answer read or init fails, however short the run is', () => {
  const silent = watchFlooding(/read_ok/);
  assert.throws(
    () => readDeclaration(silent.launch),
    /did not answer read with read_ok.*broadcast workload/s,
  );
  assert.is(silent.seen.closed, 1);
  for (const [duration, expected] of [
    [1e6, /node 1 failed .* had not answered init with init_ok when the run ended/],
    [20e6, /node 1 failed .* did not answer init with init_ok within 10 s/],
  ]) {
    const { launch, seen } = watchFlooding(/"src":"n1".*init_ok/);
    const settings = { graph: randomGraph(4), duration };
    const configuration = broadcastOf(createProgramProtocol(launch, undefined), settings);
    assert.throws(() => runTraced(configuration), expected);
    assert.is(seen.closed, seen.started);
  }
});

withModules(
  'the contact of an initial node has a lower number, so the cluster cannot split',
  () => {
    const { launch, seen } = watchFlooding();
    const protocol = createProgramProtocol(launch, { membership: { views: 'full' } });
    runTraced(broadcastOf(protocol, { graph: randomGraph(4), items: 0 }));
    assert.is(seen.inputs.length, randomGraph(4).nodeCount);
    for (const { node_id, gossip } of seen.inputs) {
      if (node_id === 'n0') assert.is(gossip.contact, undefined);
      else assert.ok(Number(gossip.contact.slice(1)) < Number(node_id.slice(1)), node_id);
    }
  },
);

withModules('every message arrives with one id, which is its own if it has one', () => {
  const { launch, seen } = watchFlooding();
  const protocol = createProgramProtocol(launch, undefined);
  const own = '{"id":77,"src":"n0","dest":"n1","body":{"type":"own"}}';
  const nested = '{"src":"n0","dest":"n1","body":{"type":"nested","id":88}}\r';
  const publish = (node) => [own, nested].map((line) => node.send(1, { line }, 0));
  const graph = buildFromEdges(2, Uint32Array.of(0), Uint32Array.of(1)).graph;
  runTraced(broadcastOf({ ...protocol, publish }, { graph }));
  assert.ok(seen.lines.includes(own));
  assert.ok(seen.inputs.some(({ type, id }) => type === 'nested' && id === 88));
  for (const line of seen.lines) assert.type(JSON.parse(line).id, 'number', line);
});

withModules('a program that promises sizes must state them', () => {
  const protocol = createProgramProtocol(watchFlooding().launch, { reports: ['bytes'] });
  const configuration = broadcastOf(protocol, { graph: randomGraph(4) });
  assert.throws(() => runTraced(configuration), /without body\.gossip\.bytes/);
});

withModules(
  'sleeping takes virtual time, and randomness depends only on the seed and the run',
  async () => {
    const sleeping = loadWasmProtocol(
      await floodModule(`const before = now();
      const pause = 1000 + i64(random());
      sleep(pause);
      if (now() - before != pause) unreachable()`),
    );
    const configuration = broadcastOf(sleeping, { graph: randomGraph(2) });
    const [first, again, second] = [1, 1, 2].map((run) => runTraced(configuration, run).trace);
    assert.ok(first[0].sent >= 1 && first[0].sent <= 1.255, `sent at ${first[0].sent} ms`);
    assert.equal(first, again);
    assert.not.equal(first, second);
  },
);

withModules('a message can state its transport, size and kind', async () => {
  const options = '"type":"x","gossip":{"transport":"stream","bytes":999,"kind":"note"}';
  const declaration = { kinds: ['broadcast', 'note'] };
  const bytes = await floodModule(`if (id == "n0") send("n1", '${options}')`, declaration);
  const { trace } = runTraced(broadcastOf(loadWasmProtocol(bytes), { graph: randomGraph(3) }));
  const [stated, plain] = trace;
  assert.equal([stated.transport, stated.bytes, stated.kind], ['stream', 999, 'note']);
  assert.equal(
    [plain.transport, plain.bytes, plain.kind],
    ['datagram', plain.message.line.length, 'broadcast'],
  );
});

const FAILURES = [
  ['write(1, "hello\\n")', /wrote "hello" to stdout, which is not JSON/],
  ['write(1, "[]\\n")', /wrote "\[\]", which is not a message/],
  ['send("n999", "")', /unknown address "n999": the nodes are n0 to n\d+\n/],
  ['send("lin-kv", "")', /unknown address "lin-kv".*none of Maelstrom's services/],
  [`send("n0", '"gossip":{"bytes":-1}')`, /invalid body\.gossip\.bytes/],
  [`send("gossip", '"type":"guess"')`, /invalid body\.type/],
  [`send("c1", '"type":"read_ok"')`, /without a list named "messages". Gossip needs a program/],
  [`send("c1", '"type":"read_ok","messages":[7]')`, /the item 7, which was never broadcast/],
  [`send("c1", '"type":"read_ok","messages":["0"]')`, /the item "0", which was never/],
  [`send("gossip", '"type":"deliver","message":7,"from":"n0"')`, /the item 7, which was never/],
  [`send("c1", '"type":"error","code":10,"text":"no"')`, /answered a request with the error "no"/],
  ['proc_exit(3)', /the program exited with status 3/],
  ['unreachable()', /the program crashed \(unreachable\)/],
  ['log("failed to spawn thread"); unreachable()', /\nA module cannot start threads/],
];
const RUNAWAYS = [
  ['while (true) {}', /more than 1,073,741,824 units of fuel without waiting/],
  ['while (true) memory.fill(input, 0, INPUT_BYTES)', /units of fuel without waiting/],
  ['while (true) now()', /more than 1,048,576 system calls without waiting/],
  ['while (true) random_get(input, INPUT_BYTES)', /more than 256 MiB to system calls/],
  ['{ const text = "x".repeat(60000); while (true) write(1, text); }', /wrote more than 32 MiB/],
  ['while (memory.grow(16) > 0) {} proc_exit(2)', /status 2, using 25\d of at most 256 MiB/],
];

async function assertFailures(failures) {
  const cases = failures.map(([code], index) => `if (item == "${index}") { ${code}; }`);
  // Item k triggers failure k. Each run below sends one such item to node 1, in place of the first broadcast.
  const protocol = loadWasmProtocol(await floodModule(`if (id == "n1") { ${cases.join('\n')} }`));
  const graph = buildFromEdges(2, Uint32Array.of(0), Uint32Array.of(1)).graph;
  for (const [index, [, expected]] of failures.entries()) {
    const line = `{"src":"n0","dest":"n1","body":{"type":"broadcast","message":${index},"ttl":0}}`;
    const sending = { ...protocol, publish: (node) => node.send(1, { line }, 0) };
    assert.throws(
      () => runTraced(broadcastOf(sending, { graph })),
      ({ message }) => {
        assert.match(message, expected);
        assert.match(message, /node n?1 failed at 50 ?ms in run 1/);
        assert.match(message, `Its last lines on stderr:\n  got ${index} from n0`);
        return true;
      },
    );
  }
}

withModules('an error names the node, the time and the last lines of stderr', () =>
  assertFailures(FAILURES),
);

slow(withModules)('a program that runs away is stopped', () => assertFailures(RUNAWAYS));

slow(withModules)('a program that keeps sending to itself is stopped', async () => {
  const again = `send(id, '"type":"broadcast","message":0,"ttl":0'); if (item != "") return`;
  const configuration = broadcastOf(loadWasmProtocol(await floodModule(again)));
  assert.throws(() => runTraced(configuration), /more than 100,000 messages to itself/);
});

slow(withModules)(
  'one step may come close to the limits on fuel, system calls and output at once',
  async () => {
    const work = `if (id == "n0") {
    for (let i = 0; i < 1_000_000; i++) now();
    const text = "\\n".repeat(1000) + " ".repeat(29_000);
    for (let i = 0; i < 1000; i++) write(1, text);
    for (let i = 0; i < 230_000; i++) memory.fill(input, 0, INPUT_BYTES);
  }`;
    const graph = buildFromEdges(2, Uint32Array.of(0), Uint32Array.of(1)).graph;
    const protocol = loadWasmProtocol(await floodModule(work));
    assert.is(runTraced(broadcastOf(protocol, { graph })).spread.delivered, 1);
  },
);

withModules(
  'only a program that asks is told to leave, and how much of the warm-up remains',
  () => {
    const faults = { ...NO_FAULTS, outages: [outage([2], 1, 1, { grace: 1e6, forgets: true })] };
    const reported = (declaration) => {
      const { launch, seen } = watchFlooding();
      const settings = { graph: randomGraph(4), warmUp: 2e6, faults };
      runTraced(broadcastOf(createProgramProtocol(launch, declaration), settings));
      const ofType = (wanted) => seen.inputs.filter(({ type }) => type === wanted);
      return [ofType('leave').length, ofType('init').map(({ gossip }) => gossip.warmUp)];
    };
    const [leaves, warmUps] = reported({ receives: ['leave', 'warmUp'] });
    assert.equal([leaves, warmUps.pop()], [1, 0]);
    assert.ok(warmUps.every((remaining) => remaining > 1000 && remaining <= 2000));
    assert.equal([...new Set(reported({}).flat())], [0, undefined]);
  },
);

withModules(
  'a program that asks learns when a peer on a stream is unreachable, and reachable again',
  async () => {
    const stream = `if (id == "n0") send("n1", '"type":"x","gossip":{"transport":"stream"}')`;
    const launchModule = compileProgram(await floodModule(stream));
    const reported = (receives) => {
      const requests = [];
      const launch = (environment) => {
        const instance = launchModule(environment);
        const step = (now, line = undefined) => {
          const { dest, body } = JSON.parse(line ?? '{}');
          if (body?.peer) requests.push([now / 1e6, dest, body.type, body.peer]);
          return instance.step(now, line);
        };
        return { step, close: instance.close };
      };
      const faults = { ...NO_FAULTS, outages: [outage([1], 0, 5)] };
      const settings = { graph: randomGraph(4), warmUp: 2e6, streamTimeout: 1e6, faults };
      runTraced(broadcastOf(createProgramProtocol(launch, { receives }), settings));
      return requests;
    };
    assert.equal(reported(['unreachable', 'reachable']), [
      [3, 'n0', 'unreachable', 'n1'],
      [7, 'n0', 'reachable', 'n1'],
    ]);
    assert.equal(reported(['unreachable']), [[3, 'n0', 'unreachable', 'n1']]);
    assert.equal(reported([]), []);
  },
);

withModules('without declared kinds, a trace names each message after its type', async () => {
  const acknowledge = `if (from.startsWith("n")) send(from, '"type":"ack"')`;
  const protocol = loadWasmProtocol(await floodModule(acknowledge));
  const { trace } = runTraced(broadcastOf(protocol, { graph: randomGraph(3) }));
  assert.equal([...new Set(trace.map(({ kind }) => kind))], ['broadcast', 'ack']);
});

withModules('an error shows the message of a panic, however long its stack trace is', async () => {
  const panic = 'log("panic: boom"); for (let i = 0; i < 30; i++) log("frame " + i.toString())';
  const protocol = loadWasmProtocol(await floodModule(`${panic}; proc_exit(2)`));
  assert.throws(
    () => runTraced(broadcastOf(protocol, { graph: randomGraph(3) })),
    /stderr:\n {2}panic: boom\n {2}frame 0\n.*frame 8\n {2}…\n {2}frame 20\n.*frame 29$/s,
  );
});

test("the items of a message are its whole numbers, except addresses and Maelstrom's ids", () => {
  const line =
    '{"id":1,"src":"n20","body":{"msg_id": 33,"in_reply_to":44,"all":[5,66],"by":{"77":true}}}';
  assert.equal(findItems(line), [5, 66, 77]);
});

test.run();
