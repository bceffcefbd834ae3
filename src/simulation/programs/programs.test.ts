import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { broadcastOf, playTraced } from '../../engine/events/run.fixture.ts';
import { buildFromEdges } from '../../graph/csr.ts';
import flood from '../../model/protocols/builtin/flood.ts';
import { loadWasmProtocol } from './index.ts';
import { floodModule } from './programs.fixture.ts';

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

const flooding = loadWasmProtocol(await floodModule());

test('a flooding program has exactly the delivery times of flood, on 20 random graphs', () => {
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
      playTraced(broadcastOf(code, changes)),
    );
    assert.is(program.spread.delivered, 3 * (count - 1));
    assert.equal(program.spread.times, model.spread.times);
    assert.equal(program.spread.curve, model.spread.curve);
    assert.is(program.traffic.messages, model.traffic.messages);
  }
});

test('duplicates and hops are unknown unless the program reports its deliveries', async () => {
  const graph = randomGraph(1);
  const { spread } = playTraced(broadcastOf(flooding, { graph }));
  assert.equal([spread.duplicates, spread.firstDuplicates, spread.hops], [null, null, null]);

  const report = `if (from.startsWith("n"))
    send("gossip", '"type":"deliver","message":' + item + ',"from":"' + from + '"')`;
  const reporting = loadWasmProtocol(await floodModule(report, { reports: ['deliveries'] }));
  const [program, model] = [reporting, flood].map((code) =>
    playTraced(broadcastOf(code, { graph })),
  );
  assert.equal(
    [program.spread.hops, program.spread.times],
    [model.spread.hops, model.spread.times],
  );
});

test('sleeping takes virtual time, and randomness depends only on the seed and the run', async () => {
  const sleeping = loadWasmProtocol(
    await floodModule(`const before = now();
      const pause = 1000 + i64(random());
      sleep(pause);
      if (now() - before != pause) unreachable()`),
  );
  const configuration = broadcastOf(sleeping, { graph: randomGraph(2) });
  const [first, again, second] = [1, 1, 2].map((run) => playTraced(configuration, run).trace);
  assert.ok(first[0].sent >= 1 && first[0].sent <= 1.255, `sent at ${first[0].sent} ms`);
  assert.equal(first, again);
  assert.not.equal(first, second);
});

test('a message can state its transport, size and kind', async () => {
  const options = '"type":"x","gossip":{"transport":"stream","bytes":999,"kind":"note"}';
  const declaration = { kinds: ['broadcast', 'note'] };
  const bytes = await floodModule(`if (id == "n0") send("n1", '${options}')`, declaration);
  const { trace } = playTraced(broadcastOf(loadWasmProtocol(bytes), { graph: randomGraph(3) }));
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
  ['proc_exit(3)', /the program exited with status 3/],
  ['unreachable()', /the program crashed \(unreachable\)/],
  ['while (true) {}', /more than 1,073,741,824 calls and loop iterations without waiting/],
  ['while (true) memory.fill(input, 0, INPUT_BYTES)', /calls and loop iterations without waiting/],
  ['while (true) now()', /more than 1,048,576 system calls without waiting/],
  ['while (memory.grow(16) > 0) {} proc_exit(2)', /status 2, using 25\d of at most 256 MiB/],
  ['{ const text = "x".repeat(60000); while (true) write(1, text); }', /more than 32 MiB/],
];

test('an error names the node, the time and the last lines of stderr', async () => {
  const cases = FAILURES.map(([code], index) => `if (item == "${index}") { ${code}; }`);
  // Item k triggers failure k. Each run below sends one such item to node 1, in place of the first broadcast.
  const protocol = loadWasmProtocol(await floodModule(`if (id == "n1") { ${cases.join('\n')} }`));
  const graph = buildFromEdges(2, Uint32Array.of(0), Uint32Array.of(1)).graph;
  for (const [index, [, expected]] of FAILURES.entries()) {
    const line = `{"src":"n0","dest":"n1","body":{"type":"broadcast","message":${index},"ttl":0}}`;
    const sending = { ...protocol, publish: (node) => node.send(1, { line }, 0) };
    assert.throws(
      () => playTraced(broadcastOf(sending, { graph })),
      ({ message }) => {
        assert.match(message, expected);
        assert.match(message, /node n?1 failed at 50 ?ms in run 1/);
        assert.match(message, `Its last lines on stderr:\n  got ${index} from n0`);
        return true;
      },
    );
  }
});

test.run();
