import { type Message, msg, setting, withEntry } from '../../base/errors/index.ts';
import { microseconds, sizeInBytes } from '../../base/schema/units.ts';
import { formatCount } from '../../base/text/index.ts';
import type { GraphSource } from '../../graph/index.ts';
import type { LoadedStrategy, Parameters } from '../../strategies/index.ts';
import { warnOfIgnoredFields } from '../../strategies/shape.ts';
import { isLeave, listFaults } from '../model/faults/fault-list.ts';
import type { LoadedProtocol } from '../model/protocols/index.ts';
import { parseTimedValues } from '../model/protocols/timed-parameters.ts';
import { isMembership, isTimedProtocol } from '../model/protocols/timed-protocol.ts';
import {
  hasRandomEdges,
  isTimed,
  SETTINGS,
  type SimulationSpec,
  simulationSpec,
} from '../model/settings.ts';
import { hasRandomStart } from '../networks/start.ts';
import { faultTimes } from './model/fault-times.ts';
import { isIdleBeforeNews } from './model/running-cluster.ts';
import { resolveProtocolDefaults } from './model/workload.ts';

/** The parts of a plan that its notices depend on. */
export interface Planned {
  readonly name: string;
  readonly spec: SimulationSpec;
  /** The spec before it was planned. */
  readonly given: SimulationSpec;
  readonly hasDefaultRedraw?: true;
  readonly algorithm: LoadedStrategy;
  readonly protocol: LoadedProtocol;
  readonly executions: readonly Parameters[];
  readonly graphs: readonly { readonly source: GraphSource }[];
}

/** Maximum number of graphs named in a notice. */
const MAX_NAMED_GRAPHS = 3;
/** The maximum number of late faults that get a notice of their own. */
const MAX_LATE_FAULTS = 5;
/** The factor by which faults may raise the default number of items without a notice. */
const MAX_ITEMS_FACTOR = 50;

/** Returns the notices about a plan, one sentence each. For example, they report which fields have no effect. */
export function collectNotices(plan: Planned): Message[] {
  const specNotices = [
    ...ineffectiveFields(plan),
    ...ineffectiveParameters(plan),
    ...unusedFanOut(plan),
    ...warnOfStrategy(plan),
    ...lateFaults(plan),
    ...oversizedItems(plan),
    ...repeatedExecutions(plan),
  ];
  return [...unusedOrder(plan), ...specNotices.map((text) => msg`${plan.name}: ${text}`)];
}

/**
 * Checks whether nodes take turns in the order in which the graph's file lists them. If so, the order of the file's
 * lines affects the results.
 */
function runsInFileOrder({ graph }: GraphSource, spec: SimulationSpec): boolean {
  return (
    !isTimed(spec) &&
    graph.labels !== null &&
    spec.schedule === 'ascending' &&
    spec.orderNodes !== 'name'
  );
}

type Ordered = Pick<Planned, 'graphs' | 'spec' | 'executions'>;

/**
 * Returns the graphs on which a ranking depends on the order of the file: they have several rows, and the nodes of
 * some row take turns in that order.
 *
 * @param isExplained whether to include the graphs with a single row
 */
export function findFileOrderGraphs(
  plans: readonly Ordered[],
  isExplained = false,
): Planned['graphs'] {
  const uses = plans.flatMap((plan) => plan.graphs.map(({ source }) => ({ source, plan })));
  return [...Map.groupBy(uses, ({ source }) => source.name).values()]
    .filter((same) => isExplained || same.length > 1 || same[0].plan.executions.length > 1)
    .flatMap((same) => same.find(({ source, plan }) => runsInFileOrder(source, plan.spec)) ?? []);
}

/**
 * Returns a notice if a ranking depends on the order of a graph's file. It is not among a plan's warnings, because
 * `summarizeReadGraphs` says the same. Call this function where that summary is not shown.
 */
export function fileOrderNotices(plans: readonly Ordered[]): Message[] {
  const named = findFileOrderGraphs(plans);
  if (named.length === 0) return [];
  return [
    msg`${formatGraphNames(named)}: nodes take turns in the order in which the file lists them, so reordering the file can change the results; to sort nodes by name instead, set ${setting({ orderNodes: 'name' })}`,
  ];
}

/** A row of a command. The spec of `simulation` includes the items that the row got to match the others. */
interface Row {
  readonly plan: Pick<Planned, 'spec' | 'protocol'>;
  readonly simulation: { readonly spec: SimulationSpec };
  readonly shared?: { readonly items?: number };
}

/**
 * Returns a notice if faults raise the default number of items so far that the runs take much longer than usual. It
 * covers a whole command, because a row without faults may get its items from another row.
 */
export function manyItemsNotices(rows: readonly Row[]): Message[] {
  const plans = rows
    .filter(({ simulation, shared }) => simulation.spec.items === shared?.items)
    .map(({ plan }) => plan)
    .filter(({ protocol }) => isTimedProtocol(protocol.protocol));
  const usual = Math.max(
    SETTINGS.items.assumed,
    ...plans.map(({ protocol, spec }) => resolveProtocolDefaults(protocol, spec).items ?? 0),
  );
  const counts = plans.map(({ spec }) => spec.items!);
  const max = Math.max(0, ...counts);
  if (max <= MAX_ITEMS_FACTOR * usual) return [];
  const upTo =
    counts.length === rows.length && counts.every((count) => count === max) ? '' : 'up to ';
  return [
    msg`each run has ${upTo}${formatCount(max, 'item')} instead of the usual ${usual}, because publishing continues until after the last fault: to publish fewer and finish sooner, raise ${setting('itemInterval')}`,
  ];
}

function ineffectiveParameters({ spec, protocol: { protocol }, executions }: Planned): Message[] {
  if (!isTimedProtocol(protocol)) return [];
  return Object.keys(spec.parameters).flatMap((name) =>
    Object.entries(protocol.parameters?.[name]?.needs ?? {})
      .filter(([other, isOn]) =>
        executions.every(
          (execution) => Boolean(parseTimedValues(protocol, execution)[other]) !== isOn,
        ),
      )
      .map(([other, isOn]) => `${name} has no effect while ${other} is ${isOn ? 'off' : 'on'}`),
  );
}

/** Returns the notices about the code of a plan's strategy. */
export function warnOfStrategy({ algorithm }: Pick<Planned, 'algorithm'>): string[] {
  const { base, strategy } = algorithm;
  return warnOfIgnoredFields(strategy).map((warning) => `in the strategy ${base}, ${warning}`);
}

function unusedOrder({ graphs, spec }: Planned): Message[] {
  const numbered = graphs.filter(({ source }) => source.graph.labels === null);
  if (numbered.length === 0 || spec.orderNodes === undefined) return [];
  return [
    msg`${formatGraphNames(numbered)}: ${setting('orderNodes')} has no effect: the node labels are integers, so nodes take turns in ascending order`,
  ];
}

/** Names the first few graphs, and counts the others. */
export function formatGraphNames(graphs: Planned['graphs']): string {
  const names = graphs.slice(0, MAX_NAMED_GRAPHS).map(({ source }) => source.name);
  const more = graphs.length - names.length;
  return more === 0
    ? names.join(', ')
    : `${names.join(', ')} and ${formatCount(more, 'more graph')}`;
}

/** Returns a notice for each field that has no effect, or an unwanted effect, given the other fields of the spec. */
function ineffectiveFields({
  spec,
  given,
  hasDefaultRedraw,
  graphs,
  protocol,
}: Planned): Message[] {
  const { aggregate, tolerance, redraw, faults, until } = spec;
  const isDrawn = hasRandomEdges(spec) || graphs.some(({ source }) => hasRandomStart(source, spec));
  const notices: Message[] = [];
  if (aggregate !== 'mean' && tolerance !== simulationSpec.shape.tolerance.parse(undefined)) {
    notices.push(
      msg`${setting('tolerance')} has no effect, since ${setting('aggregate')} is "${aggregate}", not "mean"`,
    );
  }
  if (redraw === 'run' && !hasDefaultRedraw && !isDrawn && graphs.length > 0) {
    notices.push(
      msg`${setting({ redraw })} has no effect, since neither the start values nor the source is random`,
    );
  }
  for (const field of ['source', 'itemInterval'] as const) {
    if (spec.items === 0 && given[field] !== undefined)
      notices.push(msg`${setting(field)} has no effect, since the number of items is 0`);
  }
  if (spec.uplink === 'fifo' && (spec.upload ?? 'unlimited') === 'unlimited') {
    notices.push(
      msg`${setting('uplink')} has no effect, since upload rates are unlimited: add ${setting({ upload: '20Mbit' })}`,
    );
  }
  if (spec.runningFor && isIdleBeforeNews(spec, protocol)) {
    notices.push(
      msg`${setting({ runningFor: spec.runningFor })} is a cold start here, since with ${protocol.name} and ${setting('interest')}, a node calls nobody until it has the rumor`,
    );
  }
  if (spec.beta === 0 && spec.gamma === 0 && until?.fixed === undefined) {
    notices.push(
      msg`with ${setting({ beta: 0 })}, the rumor neither spreads nor stops, so more rounds cannot complete a run: raise ${setting('beta')}`,
    );
  }
  const { crash, join } = faults ?? {};
  if (join?.contact !== undefined && !isMembership(protocol.protocol)) {
    notices.push(
      msg`${setting('faults.join.contact')} has no effect, since ${protocol.name} is not a membership protocol: joining nodes use their neighbors in the graph`,
    );
  }
  if (
    isMembership(protocol.protocol) &&
    !protocol.protocol.leave &&
    listFaults(faults).some(isLeave)
  ) {
    notices.push(
      `${protocol.name} has no "leave" handler, so its leaves are crashes that begin after the grace period: to announce a leave, add that handler`,
    );
  }
  if (until?.among === 'all' && crash !== undefined && crash.recover === undefined) {
    notices.push(
      msg`${setting('until')} waits for all nodes to agree, but crashed nodes never recover, so runs may never converge: remove it, or set ${setting('faults.crash.recover')}`,
    );
  }
  return notices;
}

/**
 * Returns a notice if nodes always lose interest before they have called all their partners. They still call the others if
 * they pull, and in a synchronous round, where they lose interest only at its end.
 */
function unusedFanOut({ spec, protocol }: Planned): Message[] {
  const { interest, fanOut = 1, schedule } = spec;
  if (interest?.after !== 'blind' || fanOut <= interest.k) return [];
  if (interest.by === 'coin' && interest.k > 1) return [];
  if (schedule === 'synchronous' || !isIdleBeforeNews(spec, protocol)) return [];
  return [
    msg`${setting('fanOut')} above ${interest.k} has no effect, since with ${setting({ interest })}, a node loses interest after ${formatCount(interest.k, 'partner')}: to let it tell all partners of its turn, use ${setting({ schedule: 'synchronous' })}`,
  ];
}

function oversizedItems({ spec, protocol: { protocol } }: Planned): Message[] {
  const { library, itemBytes = Infinity } =
    (isTimedProtocol(protocol) && protocol.libraryLimits) || {};
  if (!spec.items || sizeInBytes(spec.itemSize!) <= itemBytes) return [];
  return [
    msg`items of ${spec.itemSize!} are simulated, but ${library!} would not deliver them, because with framing they exceed its default message size limit: raise that limit in your deployment, or use ${setting({ itemSize: `${itemBytes}B` })} or less`,
  ];
}

/** Returns a notice for each fault that a timed run is too short for. Of a schedule, it names only the first few. */
function lateFaults({ spec }: Planned): Message[] {
  const { duration } = spec;
  if (duration === undefined) return [];
  const times = faultTimes(spec);
  const late = times.filter(
    ({ role, value }) =>
      (role === 'start' || role === 'last') && microseconds(value) >= microseconds(duration),
  );
  const notices = Array.from(
    Map.groupBy(late, ({ listed }) => listed).values(),
    ([{ listed, role, value: first }]) => {
      const lasts = times.filter((time) => time.listed === listed && time.role === 'last');
      const isStaggered = role === 'last' && lasts.length > 1;
      const value = isStaggered ? lasts[1].value : first;
      let when = 'begins at';
      let never = 'this fault never happens';
      if (role === 'last') [when, never] = ['lasts until', 'not all of its nodes restart'];
      if (isStaggered) when = 'may last until';
      if (isStaggered && first === value) never = 'some of its nodes may not restart';
      if (listed.kind === 'join')
        never = 'nodes that are scheduled to join after the end never join';
      const text = msg`${setting(listed.path)} ${when} ${value}, but runs end at ${duration}, so ${never}: raise ${setting('duration')}`;
      return listed.isScheduled ? withEntry(text, listed.fault) : text;
    },
  );
  const more = notices.splice(MAX_LATE_FAULTS).length;
  return more === 0
    ? notices
    : [...notices, `runs also end too early for ${formatCount(more, 'more fault')}`];
}

/** Returns notices about values of a sweep that always give the same runs. */
function repeatedExecutions({ algorithm, executions }: Planned): Message[] {
  const notices: Message[] = [];
  const distinct = new Set(executions.map((execution) => JSON.stringify(execution))).size;
  if (distinct < executions.length) {
    notices.push(
      `${executions.length - distinct} of ${executions.length} combinations of parameters are duplicates, and give the same runs again`,
    );
  }
  // The meaning of parameters is known only for built-in strategies.
  if (algorithm.sha256 !== null) return notices;
  const isAlone = ({ weightingParamA }: Parameters) => weightingParamA === 0;
  const factors = new Set(executions.filter(isAlone).map(({ factor }) => factor));
  if (factors.size > 1) {
    notices.push(
      msg`${setting('factor')} has no effect if ${setting('weightingParamA')} is 0: its values ${[...factors].join(', ')} then give the same runs`,
    );
  }
  return notices;
}
