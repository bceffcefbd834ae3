/** Puts the events of an explanation into words, in the order of time. */
import { formatCount, visibleLine } from '../../base/text/index.ts';
import type { Violation } from '../../simulator/checks/properties.ts';
import type { Drop, FaultEvent, NodeEvent } from '../../simulator/engine/events/tracing/trace.ts';
import { isBreakdown, type Repeated } from './collector.ts';
import type { Explanation } from './explanation.ts';

/** One line of an explanation. */
export interface Step {
  readonly time: number;
  readonly text: string;
  /** Whether this is the arrival of a message rather than its sending. */
  readonly isArrival?: boolean;
  /** Absent for the end of the run. */
  readonly subject?: FaultEvent | NodeEvent | Repeated;
}

/** Formats milliseconds as seconds, with the same number of decimals on every line. */
export function formatSeconds(time: number): string {
  return `${(time / 1000).toFixed(3)}s`;
}

const DROPS: Readonly<Record<Drop, string>> = {
  partition: 'dropped by the partition',
  loss: 'lost at random',
  'receiver-down': 'dropped, because the receiver is down',
  timeout: 'dropped when its stream times out',
  'sender-down': 'dropped, because the sender stops before it gets through',
  'run-ended': 'still waiting to get through when the run ends',
};

/** Lists the steps of an explanation. Of those at the same time, faults come first, and messages last. */
export function listSteps({
  faults,
  events,
  messages,
  violation,
  end,
  runEnd,
  nameOf,
  isEstimated,
}: Explanation): Step[] {
  const changes = faults.flatMap((subject) => {
    const [begins, ends] = describeFaultSteps(subject, nameOf);
    return [
      ...(begins === null ? [] : [{ time: subject.from, text: begins, subject }]),
      ...(subject.until <= end ? [{ time: subject.until, text: ends, subject }] : []),
    ];
  });
  // An arrival is a step of its own only if its receiver has changed since the sending.
  const arrivals = messages
    .filter(({ arrives }) => arrives !== null && arrives <= end)
    .filter(({ to, sent, arrives }) =>
      changes.some(
        ({ time, subject }) =>
          subject.forgets && subject.nodes.includes(to) && sent < time && time <= arrives!,
      ),
    )
    .map((subject) => ({
      time: subject.arrives!,
      text: `node ${nameOf(subject.to)} receives the ${subject.kind} that node ${nameOf(subject.from)} sent at ${formatSeconds(subject.sent)}`,
      isArrival: true,
      subject,
    }));
  const steps = [
    ...changes,
    ...arrivals,
    ...events.map((subject) => ({
      time: subject.time,
      text:
        describeEvent(subject, nameOf) +
        (isEstimated && subject.event === 'deliver' ? ' (estimated time)' : ''),
      subject,
    })),
    ...messages.map((subject) => ({
      time: subject.sent,
      text: describeMessage(subject, nameOf, runEnd),
      subject,
    })),
  ];
  return [
    ...steps.sort((a, b) => a.time - b.time),
    { time: end, text: describeEnd(violation, nameOf) },
  ];
}

function describeEnd({ kind, node, text }: Violation, nameOf: Explanation['nameOf']): string {
  if (kind === 'unanswered')
    return `node ${nameOf(node!)} gets a read, and answers none from then on`;
  return kind === 'error' ? 'the run fails' : `the run ends: ${text}`;
}

/** Returns the lines of an explanation for a terminal. */
export function formatSteps(explanation: Explanation): string[] {
  const steps = listSteps(explanation);
  const width = Math.max(...steps.map(({ time }) => formatSeconds(time).length));
  const lines = steps.map(
    ({ time, text }) => `${formatSeconds(time).padStart(width)}  ${visibleLine(text)}`,
  );
  const { omitted } = explanation;
  lines.push(...describeSilence(explanation).map((remark) => visibleLine(remark)));
  if (omitted > 0) lines.push(`Not shown: ${formatCount(omitted, 'other message')}.`);
  return lines;
}

/** Says what was never sent, which no step can show. */
function describeSilence(explanation: Explanation): string[] {
  const { violation, publication, lastSent, lastSentToNode, end, nameOf } = explanation;
  // Silence causes neither of these, and the trace lacks what a program wrote in the step that failed.
  if (isBreakdown(violation) || violation.kind === 'unpublished') return [];
  if (lastSent === null) return ['No node sent anything.'];
  const toNode = `No node sent anything to node ${nameOf(violation.node!)}`;
  if (lastSentToNode === null) return [`${toNode}.`];
  if (publication !== undefined && lastSentToNode < publication.time)
    return [`${toNode} after item ${violation.item} was published.`];
  if (lastSent < end / 2) return [`No node sent anything after ${formatSeconds(lastSent)}.`];
  return lastSentToNode < end / 2 ? [`${toNode} after ${formatSeconds(lastSentToNode)}.`] : [];
}

function describeMessage(
  { from, to, content, dropped, arrives, count, lastSent }: Repeated,
  nameOf: Explanation['nameOf'],
  end: number,
): string {
  const verb = arrives !== null && arrives > end ? 'would arrive' : 'arrives';
  const fate = dropped === null ? `${verb} at ${formatSeconds(arrives!)}` : DROPS[dropped];
  const repeats = count > 1 ? ` (the same ${count} times, until ${formatSeconds(lastSent)})` : '';
  return `${nameOf(from)} → ${nameOf(to)}: ${content}, ${fate}${repeats}`;
}

function describeEvent(event: NodeEvent, nameOf: Explanation['nameOf']): string {
  const node = `node ${nameOf(event.node)}`;
  if (event.event === 'publish') return `${node} publishes item ${event.item}`;
  if (event.event === 'deliver')
    return `${node} gets item ${event.item}${event.from === null ? '' : ` from node ${nameOf(event.from)}`}`;
  if (event.event !== 'believe') return node;
  const peer = `node ${nameOf(event.peer)}`;
  if (event.belief === 'unknown') return `${node} forgets ${peer}`;
  return event.belief === 'left'
    ? `${node} learns that ${peer} has left`
    : `${node} considers ${peer} ${event.belief}`;
}

/** Returns what happens when a fault begins and when it ends. A join has no beginning. */
function describeFaultSteps(
  fault: FaultEvent,
  nameOf: Explanation['nameOf'],
): [string | null, string] {
  const list = (nodes: readonly number[]) =>
    nodes.length > 4
      ? formatCount(nodes.length, 'node')
      : `${nodes.length === 1 ? 'node' : 'nodes'} ${nodes.map(nameOf).join(', ')}`;
  const { kind, nodes, peers, until } = fault;
  const who = list(nodes);
  const does = (singular: string, plural: string) =>
    `${who} ${nodes.length === 1 ? singular : plural}`;
  const returns = fault.forgets
    ? does('starts again without its state', 'start again without their state')
    : does('comes back with its state', 'come back with their state');
  if (kind === 'loss')
    return [`${Number((100 * fault.probability!).toPrecision(6))} % loss begins`, 'the loss ends'];
  if (kind === 'join') return [null, does('joins', 'join')];
  if (kind === 'pause') return [does('pauses', 'pause'), does('resumes', 'resume')];
  if (kind === 'slow')
    return [
      `${does('begins', 'begin')} to handle messages ${formatSeconds(fault.delay!)} late`,
      does('is fast again', 'are fast again'),
    ];
  if (kind === 'partition') {
    const others = peers === undefined ? 'the others' : list(peers);
    let cut = `between ${who} and ${others}`;
    if (fault.isOneWay) cut = `from ${who} to ${others}`;
    else if (fault.isInbound) cut = `from ${others} to ${who}`;
    return [
      `a partition blocks ${fault.isOfDatagrams ? 'datagrams' : 'messages'} ${cut}`,
      `the partition of ${who} ends`,
    ];
  }
  const stops = fault.leaves ? does('begins to leave', 'begin to leave') : does('crashes', 'crash');
  return [until === Infinity ? `${stops} permanently` : stops, returns];
}
