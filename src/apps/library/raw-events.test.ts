// Recomputes the default table from what the nodes did, by the definitions in docs/reference/outcomes.md. The protocols
// are wrapped to log their calls, and the faults name their nodes, so nothing here uses the engine's meters or draws.
import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { naiveMembership } from '../../simulator/engine/testing/naive-views.ts';
import { runsOf } from '../../simulator/engine/theory.fixture.ts';
import { withFlooding } from '../../simulator/model/protocols/protocols.ts';
import { TIMED_PROTOCOLS } from '../../simulator/model/protocols/timed-protocols.ts';
import { TIMED_OUTCOME_LIST } from '../../simulator/record/outcomes.ts';
import { compare } from './index.ts';

const WARM_UP = 5000;
const REGIONS = {
  names: ['a', 'b'],
  ms: [
    [4, 60],
    [60, 8],
  ],
};
const STOPS = ['crash', 'restart', 'leave'];
const GRACE = 300;
const sum = (numbers) => numbers.reduce((total, number) => total + number, 0);
const mean = (numbers) => (numbers.length === 0 ? null : sum(numbers) / numbers.length);
const micros = (ms) => Math.round(1000 * ms);

/** Wraps a protocol, so that it appends a list of events to `runs` for each run. Times are ms after the warm-up. */
function logging(protocol, runs) {
  let isOver = true;
  const log = (node, call, ...args) =>
    runs.at(-1).push({ call, node: node.id, at: node.now - WARM_UP, args });
  const watch = (node) =>
    new Proxy(node, {
      get: (_, name) =>
        /^(send.*|dial|deliver|merge|believe|accuse)$/.test(name)
          ? (...args) => {
              log(node, name, ...args);
              return node[name](...args);
            }
          : node[name],
      set: (_, name, value) => Reflect.set(node, name, value),
    });
  // A protocol with layers builds them once for each object that it gets as `node`.
  const watched = new WeakMap();
  const wrapped = { ...protocol };
  for (const name of [
    'start',
    'publish',
    'receive',
    'timeout',
    'unreachable',
    'reachable',
    'leave',
  ]) {
    if (protocol[name] === undefined) continue;
    wrapped[name] = (node, ...args) => {
      if (isOver) runs.push([]);
      isOver = false;
      if (name === 'publish') log(node, name, ...args);
      if (!watched.has(node)) watched.set(node, watch(node));
      return protocol[name](watched.get(node), ...args);
    };
  }
  wrapped.end = (node) => {
    // Node 0 has no fault and ends first. If nothing was published, it may be the first that is called at all.
    if (isOver && node.id === 0) runs.push([]);
    isOver = true;
    log(node, 'end', node.neighbors());
    protocol.end?.(node);
  };
  return wrapped;
}

/** Returns the outcomes of one run, and the times of its expected deliveries. A missing one takes forever. */
function measureItems(events, { nodes, items, interval, duration, fault }, supersedes) {
  const isDown = (node, at) =>
    node === fault.node && STOPS.includes(fault.kind) && at >= fault.from && at < fault.until;
  const survivors = [...Array(nodes).keys()].filter((node) => !isDown(node, duration));
  const calls = (...names) => events.filter(({ call }) => names.includes(call));
  const sources = new Map(calls('publish').map(({ node, args }) => [args[0], node]));
  const arrivals = Map.groupBy(calls('deliver', 'merge'), ({ node }) => node);
  const copies = (node, item) =>
    (arrivals.get(node) ?? [])
      .filter(({ args }) => args[0] === item)
      .filter(
        ({ call }, index) => call === 'deliver' || (index === 0 && node !== sources.get(item)),
      );
  const perItem = [...Array(items).keys()].map((item) => {
    const delay = (node, copy) =>
      micros((copies(node, copy)[0]?.at ?? Infinity) - item * interval) / 1000;
    const newer = [...sources.keys()].filter(
      (other) => supersedes && other > item && sources.get(other) === sources.get(item),
    );
    const expected = survivors.filter(
      (node) => node !== sources.get(item) && !isDown(node, item * interval),
    );
    const owed = survivors.filter((node) => sources.has(item) && node !== sources.get(item));
    return {
      owed: owed.map((node) => +[item, ...newer].some((copy) => copies(node, copy).length > 0)),
      own: expected.map((node) => delay(node, item)),
      times: sources.has(item)
        ? expected.map((node) => Math.min(...[item, ...newer].map((copy) => delay(node, copy))))
        : [],
      duplicates: sum(
        survivors.map((node) =>
          Math.max(0, copies(node, item).length - +(node !== sources.get(item))),
        ),
      ),
    };
  });
  const sent = events.filter(
    ({ call, node, at }) => /^(send|dial)/.test(call) && at >= 0 && survivors.includes(node),
  );
  const bytes = (test) => sum(sent.filter(test).map(({ args }) => args[2])) / survivors.length;
  const own = perItem.flatMap((item) => item.own);
  return {
    times: perItem.flatMap(({ times }) => times),
    published: sources.size / items,
    delivered: own.filter(Number.isFinite).length / own.length,
    delivered_to_survivors: mean(perItem.flatMap(({ owed }) => owed)),
    mean_ms: mean(perItem.flatMap((item) => mean(item.own.filter(Number.isFinite)) ?? [])),
    duplicates: sum(perItem.map(({ duplicates }) => duplicates)) / survivors.length / items,
    bytes_per_item: bytes(() => true) / items,
    messages_per_item: sent.length / survivors.length / items,
    load_bytes_per_s: (1000 * bytes(({ at }) => at < items * interval)) / (items * interval),
  };
}

/** Returns what the nodes hold at the end of one run, and how long the node of a restart or a leave took to catch up. */
function measureHoldings(events, { nodes, duration, fault }, { keepsItems, membership }) {
  if (!['restart', 'leave'].includes(fault.kind) || fault.until >= duration) return {};
  const published = events.filter(({ call }) => call === 'publish');
  const sourceOf = (item) => published.find(({ args }) => args[0] === item)?.node;
  const supersedes = membership?.supersedes;
  const hasLapsed = ({ node, at }) => supersedes && node === fault.node && at < fault.until;
  const gains = Map.groupBy(
    events.filter(({ call }) => /^(publish|deliver|merge)$/.test(call)),
    ({ node }) => node,
  );
  const heldSince = (node, publication) => {
    const source = publication.node;
    const item = publication.args[0];
    const since =
      node === fault.node && !keepsItems && !hasLapsed(publication) ? fault.until : -Infinity;
    const covers = (copy) =>
      copy === item || (supersedes && copy > item && sourceOf(copy) === source);
    return gains.get(node)?.find(({ at, args }) => at >= since && covers(args[0]))?.at ?? Infinity;
  };
  const all = [...Array(nodes).keys()];
  const isHeld = (node, item) => heldSince(node, item) < Infinity;
  const owed = published.filter(
    (item) => item.at < fault.until && all.some((node) => isHeld(node, item)),
  );
  const last = Math.max(...owed.map((item) => heldSince(fault.node, item)));
  return {
    held_at_end: mean(
      published.flatMap((item) => all.map((node) => +(!hasLapsed(item) && isHeld(node, item)))),
    ),
    caught_up: last < fault.until ? null : +(last < Infinity),
    catch_up_ms: last >= fault.until && last < Infinity ? last - fault.until : null,
  };
}

/** Returns the membership outcomes of one run. False alarms are counts, to be divided by `hours`. */
function measureViews(events, { nodes, duration, fault }, protocol) {
  const [from, until] = [fault.from, fault.until].map((ms) => micros(WARM_UP + ms));
  const stops = STOPS.includes(fault.kind);
  const isAbsent = (node, time) => stops && node === fault.node && time >= from && time < until;
  const faults = {
    isFounder: () => true,
    isHealthy: (node) => node !== fault.node,
    isAbsent,
    isCrashed: (node, time) =>
      isAbsent(node, time) && (fault.kind !== 'leave' || time >= from + micros(GRACE)),
    lastRecovery: until < Infinity ? until : null,
    forEachChange(visit) {
      if (stops) visit(fault.node, from, false);
      if (stops && until < Infinity) visit(fault.node, until, true);
    },
  };
  const reports = events
    .filter(({ call }) => call === 'believe' || call === 'accuse')
    .map(({ node, at, args: [peer, what = 'accuse'] }) => ({
      time: micros(WARM_UP + at),
      node,
      peer,
      what,
    }));
  const time = { warmUp: micros(WARM_UP), duration: micros(duration) };
  const views = naiveMembership(
    { graph: { nodeCount: nodes }, time, timedProtocol: protocol },
    faults,
    reports,
  );
  const ends = new Map(
    events.filter(({ call }) => call === 'end').map(({ node, args }) => [node, args[0]]),
  );
  const links = [...ends].flatMap(([node, peers]) =>
    peers.filter((peer) => ends.has(peer)).map((peer) => [node, peer]),
  );
  const componentOf = (node) => {
    const component = new Set([node]);
    for (const member of component)
      for (const link of links) if (link.includes(member)) component.add(link[0]).add(link[1]);
    return component.size;
  };
  return {
    detected: views.crashes === 0 ? null : views.detected / views.crashes,
    first_suspect_ms: views.times.firstSuspect,
    first_dead_ms: views.times.firstDead,
    all_dead_ms: views.times.allDead,
    agreed_ms: views.agreed,
    leaves_known: views.leaves && views.leaves.known / views.leaves.count,
    all_left_ms: views.leaves?.time,
    mistaken_leaves: views.leaves && views.leaves.mistaken / views.leaves.count,
    hours: views.upTime / 3.6e6,
    false_suspicions: views.falseSuspicions,
    false_deaths: views.falseDeaths,
    deaths_among_healthy: views.deathsAmongHealthy,
    longest_exclusion_ms: views.longestExclusion,
    false_deaths_per_restart: views.restarts === 0 ? null : views.falseDeaths / views.restarts,
    view_size: links.length / ends.size,
    one_sided: links.filter(([node, peer]) => !ends.get(peer).includes(node)).length / links.length,
    largest_part: Math.max(...[...ends.keys()].map(componentOf)) / ends.size,
  };
}

/** Returns the runs that reached at least half of the nodes, or all if none did. */
function withoutStalled(runs) {
  const spread = runs.filter(({ times }) => mean(times.map((time) => +(time < Infinity))) >= 0.5);
  return spread.length > 0 ? spread : runs;
}

/** Returns the value of a column for all runs, and by how much the table may exceed it. */
function summarize(runs, id, deadline) {
  const times = runs.flatMap((run) => run.times).sort((a, b) => a - b);
  const percent = { delivery_p50_ms: 50, delivery_p99_ms: 99, delivery_max_ms: 100 }[id];
  if (percent !== undefined) {
    const time = times[Math.ceil((percent * times.length) / 100) - 1];
    return [Number.isFinite(time) ? time : null, percent === 100 ? 0 : 0.01];
  }
  if (id === 'delivered_in_time') return [mean(times.map((time) => +(time <= deadline))), 0];
  assert.ok(id in runs[0], `this test does not know the column ${id}`);
  const values = runs.flatMap((run) => run[id] ?? []);
  const isRate = /^false_[a-z]+$|^deaths_/.test(id);
  return [isRate ? sum(values) / sum(runs.map(({ hours }) => hours)) : mean(values), 0];
}

const cases = fc.record({
  name: fc.constantFrom(...Object.keys(TIMED_PROTOCOLS)),
  nodes: fc.integer({ min: 6, max: 10 }),
  items: fc.integer({ min: 2, max: 8 }),
  interval: fc.constantFrom(100, 700, 3000),
  duration: fc.constantFrom(25_000, 40_000),
  deadline: fc.constantFrom(64, 333, 4000),
  source: fc.constantFrom('random', 0, 1),
  loss: fc.constantFrom(0, 0.1, 0.4),
  kind: fc.constantFrom(undefined, 'crash', 'restart', 'leave', 'partition', 'pause'),
  from: fc.constantFrom(0, 150, 2000),
  length: fc.constantFrom(1000, 20_000),
  seed: fc.nat(),
});

test('each cell of the default table follows from the raw deliveries, sends and beliefs', async () => {
  const checked = new Set();
  const property = fc.asyncProperty(cases, async ({ name, kind, from, length, ...given }) => {
    const until = kind === undefined || kind === 'crash' ? Infinity : from + length;
    const settings = { ...given, fault: { kind, node: kind && 1, from, until } };
    const times = {
      crash: { at: `${from}ms` },
      leave: { at: `${from}ms`, until: `${until}ms`, grace: `${GRACE}ms` },
    }[kind] ?? { from: `${from}ms`, until: `${until}ms` };
    const protocol = withFlooding(TIMED_PROTOCOLS[name]);
    const logs = [];
    const { nodes, items, source, seed } = given;
    const { tables, rows: stored } = await compare({
      nodes,
      items,
      source,
      seed,
      repetitions: 3,
      details: true,
      protocol: 'logged',
      protocols: { logged: logging(protocol, logs) },
      nodeTable: `name,region\n${Array.from({ length: nodes }, (_, node) => `${node},${'ab'[node % 2]}`).join('\n')}`,
      regions: REGIONS,
      jitter: '20ms',
      // Without a congestion window, a message leaves when it is sent.
      streams: 'retransmitted',
      warmUp: `${WARM_UP}ms`,
      itemInterval: `${given.interval}ms`,
      duration: `${given.duration}ms`,
      deadline: `${given.deadline}ms`,
      faults: { loss: given.loss, ...(kind && { [kind]: { nodes: [1], ...times } }) },
    });
    assert.is(logs.length, 3);
    const runs = logs.map((events) => ({
      ...measureItems(events, settings, protocol.membership?.supersedes),
      ...measureHoldings(events, settings, protocol),
      ...(protocol.membership && measureViews(events, settings, protocol)),
    }));
    // The table has this column only if much was lost.
    for (const [run, { held_at_end: held = null }] of runs.entries()) {
      assert.ok(
        Math.abs((stored[run].held_at_end ?? null) - held) < 1e-4,
        `held_at_end is not ${held}`,
      );
      if (held !== null && held < 1) checked.add('held_at_end');
    }
    const { columns, rows } = tables.at(-1);
    for (const [at, { id, type }] of columns.entries()) {
      const { value, text } = rows[0][at];
      if (type !== 'number') continue;
      const counted = id === 'mean_ms' && kind === 'crash' ? withoutStalled(runs) : runs;
      const [expected, excess] = summarize(counted, id, given.deadline);
      assert.is(text === 'not reached', expected === null && id.startsWith('delivery_'), id);
      // A lower bound, or a mean of only some runs, has only a text.
      if (value === null) continue;
      const isRight = value >= expected - 2e-4 && value <= expected * (1 + excess) + 2e-4;
      assert.ok(isRight, `${id} is ${value}, not ${expected}`);
      checked.add(id);
    }
  });
  await fc.assert(property, { seed: 84, includeErrorInReport: true, numRuns: runsOf(120, 600) });
  const columns = TIMED_OUTCOME_LIST.filter(({ priority, replacedBy }) => priority && !replacedBy);
  // These need a run without items, an exchange protocol or uplinks. engine/events/naive.test.ts recomputes them.
  assert.equal(
    columns.map(({ name }) => name).filter((name) => !checked.has(name)),
    ['cross_region_bytes_per_s', 'mean_error', 'backlog_bytes'],
  );
});

test.run();
