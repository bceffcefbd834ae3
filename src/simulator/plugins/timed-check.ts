/** Checks a timed protocol by running it on small graphs, with and without faults, and monitoring its handlers. */
import { GossipError } from '../../base/errors/index.ts';
import { isModuleFile } from '../../base/plugins/index.ts';
import { nearest } from '../../base/text/index.ts';
import { type Graph, graphFromEdges } from '../../graph/index.ts';
import type { Membership } from '../engine/events/measurements.ts';
import { createTimedRun } from '../engine/events/run.ts';
import type { TimedConfiguration } from '../model/configuration.ts';
import type { FaultSettings, Outage } from '../model/faults/settings.ts';
import { isPolled } from '../model/protocols/polled-protocol.ts';
import { isProgram } from '../model/protocols/program-context.ts';
import { withFlooding } from '../model/protocols/protocols.ts';
import {
  isMembership,
  type TimedProtocol,
  type TimedValues,
} from '../model/protocols/timed-protocol.ts';
import { listSchemaFields } from '../model/protocols/timed-protocols.ts';
import { resolveProtocolDefaults } from '../plan/model/workload.ts';
import { isReservedColumn } from '../record/describe-runs.ts';
import { IMMUTABLE_FIX, isWriteToFrozen } from './message-guard.ts';
import { HANDLERS, type Observer, type TimedRule, watchProtocol } from './timed-watch.ts';

/** A rule that a timed protocol breaks. */
export interface TimedFinding {
  readonly check: TimedRule;
  /** Describes the first case that breaks the rule. */
  readonly testCase: string;
  /** Describes what is wrong, and the fix. */
  readonly message: string;
  /** Whether the protocol's results are correct despite this finding. */
  readonly isHarmless: boolean;
}

const knownFieldNames = (protocol: TimedProtocol): string[] => [
  ...HANDLERS,
  ...listSchemaFields(protocol),
  'description',
  'drawing',
  ...(isPolled(protocol) ? ['readItems', 'listItems', 'findUnanswered', 'findItems'] : []),
  ...(isProgram(protocol) ? ['runsProgram'] : []),
];

const SECOND = 1e6;
const ITEMS = 5;
/**
 * Each test run has two phases after the warm-up. For at least `BUSY_SECONDS` seconds, timers fire normally. Timers are
 * then suppressed, and all messages should stop within `QUIET_SECONDS` seconds.
 */
const BUSY_SECONDS = 20;
const QUIET_SECONDS = 10;

/** Creates a graph with an edge for each pair of nodes a < b that passes `isEdge`. */
export function createTestGraph(nodes: number, isEdge: (a: number, b: number) => boolean): Graph {
  const all = Array.from({ length: nodes }, (_, node) => node);
  const edges = all.flatMap((b) => all.filter((a) => a < b && isEdge(a, b)).map((a) => [a, b]));
  const ends = (side: number) => Uint32Array.from(edges, (edge) => edge[side]);
  return graphFromEdges(nodes, ends(0), ends(1));
}

const fixed = (seconds: number) => ({ kind: 'fixed', rounds: seconds * SECOND }) as const;
const crash = (node: number, down: number, forgets: boolean): Outage => ({
  nodes: { kind: 'nodes', nodes: [node] },
  forgets,
  first: fixed(1.03),
  down: fixed(down),
  up: fixed(Infinity),
});
const RING = createTestGraph(12, (a, b) => [1, 3, 9, 11].includes(b - a));

interface Case {
  readonly name: string;
  readonly graph: Graph;
  readonly faults?: FaultSettings;
}

/** The test cases. The cases without faults come first. */
const CASES: readonly Case[] = [
  { name: '12 nodes with 4 neighbors each', graph: RING },
  { name: 'a tree of 7 nodes', graph: createTestGraph(7, (a, b) => a === (b - 1) >> 1) },
  { name: '8 nodes that all know each other', graph: createTestGraph(8, () => true) },
  { name: '12 nodes, 20 % loss', graph: RING, faults: { loss: 0.2, outages: [], partitions: [] } },
  {
    name: '12 nodes, crashes and a partition',
    graph: RING,
    faults: {
      loss: 0,
      outages: [crash(0, Infinity, false), crash(4, 2, true), crash(7, 4, false)],
      partitions: [
        {
          nodes: { kind: 'nodes', nodes: [9, 10] },
          from: 2 * SECOND,
          until: 6 * SECOND,
          isOneWay: false,
        },
      ],
    },
  },
];

/** A membership protocol must recover from these faults within its `afterFaults` time. */
const MEMBERSHIP_FAULTS: FaultSettings = {
  loss: 0,
  outages: [crash(0, Infinity, false)],
  partitions: [],
  join: [{ nodes: { kind: 'nodes', nodes: [11] }, at: SECOND, over: 0, contact: null }],
};
const LEAVE_CASE: Case = {
  name: '12 nodes, two of which leave',
  graph: RING,
  faults: {
    loss: 0,
    outages: [crash(0, Infinity, true), crash(4, 2, true)].map((stop) => ({
      ...stop,
      grace: SECOND,
    })),
    partitions: [],
  },
};
const MEMBERSHIP_CASES: readonly Case[] = [
  ...[12, 2].map((nodes) => ({
    name: `${nodes} nodes`,
    graph: createTestGraph(nodes, () => false),
  })),
  { name: '12 nodes, a crash and a join', graph: RING, faults: MEMBERSHIP_FAULTS },
  ...CASES.filter(({ faults }) => faults !== undefined),
];

/** How a protocol in TypeScript fixes a finding: with the methods of `node`. */
const NODE_FIXES = {
  forward: 'only if node.deliver returns true',
  deliver: 'call node.deliver',
  contact: 'node.contact',
  afterFaults: "that the protocol's defaults() returns",
};
type Fixes = typeof NODE_FIXES;
/** A program has messages instead of methods. */
const PROGRAM_FIXES: Fixes = {
  forward: 'only the first time that it arrives',
  deliver: 'list their items in read_ok, or report each delivery',
  contact: 'the contact in init',
  afterFaults: 'that the program declares in defaults',
};

/**
 * Runs a protocol in each case, with its default parameters and with each preset. An empty result means that the
 * protocol satisfies the `TimedProtocol` contract, as far as these cases show. A membership protocol without `publish`
 * runs with flooding on top. The protocol's shape is checked by `loadPluginFile`, not here.
 *
 * @param file the protocol's file, used to find the line of a thrown error
 * @param onProgress called after each case, and regularly during a case
 * @returns the first case that breaks each rule
 */
export function checkTimedProtocol(
  protocol: TimedProtocol,
  file: string,
  onProgress?: () => void,
): TimedFinding[] {
  const findings = new Map<string, TimedFinding>();
  const used = new Set<string>();
  const fixes = isModuleFile(file) ? PROGRAM_FIXES : NODE_FIXES;
  const add = (key: string, check: TimedRule, message: string, testCase: string) => {
    const isHarmless = check === 'message changed';
    if (!findings.has(key)) findings.set(key, { check, testCase, message, isHarmless });
  };
  for (const name of Object.keys(protocol.counters ?? {}).filter((counter) =>
    isReservedColumn(counter, isMembership(protocol)),
  )) {
    add(
      `counter ${name}`,
      'runs',
      `the counter ${name} has the same name as another result column: rename the counter`,
      'all cases',
    );
  }
  const [spied, unknownFields] = spyOnUnknownFields(protocol, used);
  let isComplete = true;
  // A protocol without `publish` runs with flooding on top, which writes to streams. Those writes can time out too, so
  // mark `send` as used even if the protocol never calls it.
  if (protocol.publish === undefined) used.add('send');
  for (const [preset, settings] of listSettingsToCheck(spied, file)) {
    if (typeof settings === 'string') {
      add('runs', 'runs', settings, preset);
      isComplete = false;
      continue;
    }
    const cases = isMembership(protocol) ? MEMBERSHIP_CASES : CASES;
    for (const testCase of protocol.leave ? [...cases, LEAVE_CASE] : cases) {
      const report: Observer['report'] = (rule, message) =>
        add(rule, rule, message, `${testCase.name}, ${preset}`);
      const configuration = createConfiguration(spied, file, settings, testCase);
      // Skip the remaining cases after a failed run, because they would fail in the same way.
      isComplete &&= runCase(configuration, { report, onProgress }, used, fixes);
      onProgress?.();
    }
  }
  for (const message of findUnusedHandlers(protocol, unknownFields, used, isComplete)) {
    add(message, 'handlers called', message, 'all cases');
  }
  return [...findings.values()];
}

/**
 * The parameter values to test, and the protocol's `afterFaults` for those values. `afterFaults` is the time that the
 * protocol needs to recover from faults, in milliseconds.
 */
interface Settings {
  readonly parameters: TimedValues;
  readonly afterFaults: number;
}

/**
 * Returns the settings to test as [name, settings] pairs: first the default parameters, then each preset that overrides
 * at least one parameter. If an entry is invalid, an error message takes the place of its settings.
 */
function listSettingsToCheck(protocol: TimedProtocol, file: string): [string, Settings | string][] {
  const defaults = Object.entries(protocol.parameters ?? {}).map(([name, parameter]) => [
    name,
    parameter.default,
  ]);
  const presets = Object.entries(protocol.presets ?? {}).filter(
    ([, preset]) => Object.keys(preset).length > 0,
  );
  return [[undefined, {}] as const, ...presets].map(([preset, presetValues]) => {
    const name = preset === undefined ? 'default parameters' : `preset ${preset}`;
    const values = { ...Object.fromEntries(defaults), ...presetValues };
    let parameters: TimedValues | string;
    try {
      parameters = protocol.settle?.(values, new Set()) ?? values;
    } catch (error) {
      parameters = `it throws ${error}`;
    }
    if (typeof parameters === 'string') {
      return [name, `settle() rejects the protocol's own parameter values: ${parameters}`];
    }
    try {
      const { afterFaults = 0 } = resolveProtocolDefaults(
        { name: file, file, sha256: null, protocol },
        { preset, parameters: {} },
      );
      return [name, { parameters, afterFaults }];
    } catch (error) {
      return [name, (error as Error).message.replace(`${file}: `, '')];
    }
  });
}

/** The configuration of one case, which always has the protocol under test. */
interface CaseConfiguration extends TimedConfiguration {
  readonly timedProtocol: TimedProtocol;
}

function createConfiguration(
  protocol: TimedProtocol,
  file: string,
  { parameters, afterFaults }: Settings,
  { graph, faults }: Case,
): CaseConfiguration {
  const busy = Math.max(
    BUSY_SECONDS,
    faults === MEMBERSHIP_FAULTS ? 2 + Math.ceil(afterFaults / 1000) : 0,
  );
  const origin = { name: file, file, sha256: null };
  const { mostItemBytes = Infinity } = isMembership(protocol) ? protocol : {};
  return {
    graph,
    graphWords: [graph.nodeCount],
    seed: 1,
    faults,
    timedProtocol: protocol,
    weights: null,
    memory: 'none',
    priorPartnerFactor: 1,
    tolerance: 0,
    redraw: 'run',
    aggregate: 'minimum',
    schedule: 'ascending',
    start: { kind: 'source', source: 'random' },
    time: {
      network: {
        latency: { kind: 'uniform', low: 10_000, high: 50_000 },
        jitter: 5000,
        upload: null,
        limitsDatagrams: true,
        streams: 'retransmitted',
        streamTimeout: SECOND,
      },
      workload: { kind: 'broadcast', protocol: origin, parameters, items: ITEMS, interval: SECOND },
      itemBytes: Math.min(2048, mostItemBytes),
      warmUp: Math.round((protocol.warmUp ?? 0) * 1000),
      duration: (busy + QUIET_SECONDS) * SECOND,
    },
  };
}

/** Runs one case. Returns whether the run finished without throwing. */
function runCase(
  configuration: CaseConfiguration,
  { report: onProblem, onProgress }: Pick<Observer, 'report' | 'onProgress'>,
  used: Set<string>,
  fixes: Fixes,
): boolean {
  const protocol = configuration.timedProtocol;
  const { faults, graph, time } = configuration;
  const end = time.duration / SECOND;
  const broken = new Set<TimedRule>();
  const report: Observer['report'] = (rule, message) => {
    broken.add(rule);
    onProblem(rule, message);
  };
  const { admits, isEchoing } = createQuietPhase(configuration);
  const { watched, checkPeers, finish } = watchProtocol(protocol, {
    report,
    used: (method) => used.add(method),
    admits,
    onProgress,
  });
  try {
    const run = createTimedRun({ ...configuration, timedProtocol: withFlooding(watched) }, 1);
    const { spread, membership } = withMonitoredGlobals(report, () => run.advance(Infinity)!);
    checkPeers();
    // Skip the check for shared state if the protocol is nondeterministic. Its calls to Math.random or a clock would be
    // misreported as shared state.
    if (!broken.has('deterministic')) finish();
    if (membership !== undefined && (faults === undefined || faults === MEMBERSHIP_FAULTS)) {
      const views = Array.from({ length: graph.nodeCount }, (_, node) => run.viewOf(node));
      const problem = findViewsProblem(views, membership, end - QUIET_SECONDS, fixes);
      if (problem !== null) report('views', problem);
    }
    if (faults !== undefined) return true;
    if (isEchoing() && echoesWithoutClocks(configuration, onProgress)) {
      report(
        'ends',
        `nodes still answer each other's messages ${QUIET_SECONDS - 1} s after the last timer fired; forward an item ${fixes.forward}`,
      );
    } else if (
      spread.delivered < spread.pairs &&
      !broken.has('own state') &&
      !broken.has('views')
    ) {
      report(
        'delivery',
        `even without faults, only ${spread.delivered} of the ${spread.pairs} expected deliveries happen within ${BUSY_SECONDS - ITEMS + 1} s after the last item; nodes must ${fixes.deliver}, and forward items until every node has them`,
      );
    }
    return true;
  } catch (error) {
    checkPeers();
    if (protocol.immutableMessages && isWriteToFrozen((error as Error).cause)) {
      report('immutable messages', `${thrownText(error)}; ${IMMUTABLE_FIX}`);
    } else if (!broken.has('ends') && !broken.has('own state')) {
      report('runs', thrownText(error));
    }
    return false;
  }
}

/** Suppresses timers from `start` on, in milliseconds, and notices whether messages still arrive in the last second. */
function createQuietPhase({ time }: CaseConfiguration) {
  const end = (time.warmUp + time.duration) / 1000;
  const start = end - QUIET_SECONDS * 1000;
  let isEchoing = false;
  const admits: Observer['admits'] = (handler, now) => {
    if (handler === 'receive' && now > end - 1000) isEchoing = true;
    return handler !== 'timeout' || now < start;
  };
  return { start, admits, isEchoing: () => isEchoing };
}

/**
 * Repeats a case with clocks that stop when the timers do. A node that keeps its own deadlines, as a program does,
 * catches up on them whenever a message wakes it, so suppressing its timers is not enough to silence it.
 */
function echoesWithoutClocks(configuration: CaseConfiguration, onProgress?: () => void): boolean {
  const { start, admits, isEchoing } = createQuietPhase(configuration);
  const observer = { report() {}, used() {}, admits, onProgress, clocksStopAt: start };
  const { watched } = watchProtocol(configuration.timedProtocol, observer);
  const run = createTimedRun({ ...configuration, timedProtocol: withFlooding(watched) }, 1);
  try {
    withMonitoredGlobals(observer.report, () => run.advance(Infinity));
  } catch {
    // This run proves nothing, so the finding of the first run stands.
    return true;
  }
  return isEchoing();
}

/**
 * Checks the nodes' membership views at the end of a run. Returns a description of the problem, or null if the views
 * are correct.
 *
 * @param seconds how long timers were allowed to fire, for the message
 */
function findViewsProblem(
  views: readonly (number[] | null)[],
  { falseDeaths, isWhole, overlay }: Membership,
  seconds: number,
  fixes: Fixes,
): string | null {
  const staleNode = views.findIndex((view) => view?.some((peer) => views[peer] === null));
  if (staleNode !== -1) {
    return `node ${staleNode} has a crashed node in its view, although timers ran for ${seconds} s; nodes must declare an unresponsive peer dead within the afterFaults time ${fixes.afterFaults}`;
  }
  const fix = `nodes must join through ${fixes.contact}, and mark their peers as alive`;
  if (!isWhole && overlay !== null) {
    return `the views connect only ${overlay.largestPart} of ${overlay.nodes} nodes; ${fix}`;
  }
  if (!isWhole)
    return `some running nodes are missing from the views of other running nodes; ${fix}`;
  if (falseDeaths === 0) return null;
  return 'a running node is declared dead, although no message to it is lost; make the protocol wait longer for replies';
}

/** Returns the engine's error message without the file name, which already precedes each finding. */
function thrownText(error: unknown): string {
  if (!(error instanceof GossipError)) throw error;
  const line = error.place?.line;
  return line === undefined ? error.words : `line ${line}: ${error.words}`;
}

/** The globals that a handler must not call, each with its replacement. */
const FORBIDDEN_GLOBALS = [
  [Math, 'random', 'Math.random', 'node.random'],
  [Date, 'now', 'Date.now', 'node.now'],
  [performance, 'now', 'performance.now', 'node.now'],
  [globalThis, 'Date', 'Date', 'node.now'],
  [globalThis, 'setTimeout', 'setTimeout', 'node.setTimer'],
  [globalThis, 'setInterval', 'setInterval', 'node.setTimer'],
] as const;

/** Calls `work`, and reports any calls that it makes to the runtime's clocks, timers or random number generator. */
function withMonitoredGlobals<Result>(report: Observer['report'], work: () => Result): Result {
  const restorers = FORBIDDEN_GLOBALS.map(([owner, key, name, fix]) => {
    const original = Reflect.get(owner, key);
    const note = () =>
      report(
        'deterministic',
        `a handler calls ${name}, so runs with the same seed are not reproducible; use ${fix}`,
      );
    const spy = new Proxy(original, {
      apply(...call) {
        note();
        // Do not start a real timer, because it would fire after the check has ended.
        return fix === 'node.setTimer' ? undefined : Reflect.apply(...call);
      },
      construct(...call) {
        note();
        return Reflect.construct(...call);
      },
    });
    Reflect.set(owner, key, spy);
    return () => Reflect.set(owner, key, original);
  });
  try {
    return work();
  } finally {
    for (const restore of restorers) restore();
  }
}

/**
 * Finds the protocol's fields that are not part of the `TimedProtocol` interface. Returns a proxy of the protocol, and
 * the names of these fields. Whenever a handler reads such a field through `this`, the proxy records it in `used`.
 */
function spyOnUnknownFields(protocol: TimedProtocol, used: Set<string>): [TimedProtocol, string[]] {
  const known = knownFieldNames(protocol);
  const unknownFields = Object.keys(protocol).filter((name) => !known.includes(name));
  const spied = new Proxy(protocol, {
    get(target, name) {
      if (unknownFields.includes(name as string)) used.add(`this.${String(name)}`);
      return Reflect.get(target, name);
    },
  });
  return [spied, unknownFields];
}

const STREAM_METHODS = ['send', 'sendUrgent', 'dial'];

/**
 * Returns a message for each handler that is never called and each unknown field that is never read. The opposite
 * mistake, setting a timer without a `timeout` handler, is rejected by the engine itself.
 */
function findUnusedHandlers(
  protocol: TimedProtocol,
  unknownFields: readonly string[],
  used: ReadonlySet<string>,
  isComplete: boolean,
): string[] {
  const { timeout, unreachable, reachable } = protocol;
  const problems = unknownFields
    .filter((name) => !used.has(`this.${name}`))
    .map((name) => {
      const plain = name.replace(/^(on|handle)_?(.)/, (_, __, first) => first.toLowerCase());
      const meant = nearest(plain, knownFieldNames(protocol));
      const fix =
        meant === null ? `the handlers are ${HANDLERS.join(', ')}` : `did you mean ${meant}?`;
      return `"${name}" is never used, because a timed protocol has no such field; ${fix}`;
    });
  // If a run was aborted, a handler may simply not have been reached, so report only likely misspellings.
  if (!isComplete) return problems.filter((problem) => problem.endsWith('?'));
  if (timeout !== undefined && !used.has('setTimer')) {
    problems.push(
      'the "timeout" handler is never called, because no node sets a timer; call node.setTimer, for example in the "start" handler',
    );
  }
  for (const [name, handler] of Object.entries({ unreachable, reachable })) {
    if (handler === undefined || STREAM_METHODS.some((method) => used.has(method))) continue;
    problems.push(
      `the "${name}" handler is never called, because it applies only to streams, and no node writes to a stream; use node.send, or detect lost datagrams with a timer`,
    );
  }
  return problems;
}
