/** Acts on the messages that a program writes: sends them to other nodes, or records what they report. */
import { Buffer } from 'node:buffer';
import { quoted, visibleLine } from '../../base/text/index.ts';
import type { WithProgramContext } from '../model/protocols/program-context.ts';
import type { MembershipNode, TimedValues } from '../model/protocols/timed-protocol.ts';
import {
  BROADCAST_ONLY,
  type Declaration,
  findNode,
  isClient,
  type Message,
  nodeAddress,
  parseField,
  REPORT_ADDRESS,
  reportSchema,
  rewriteMessage,
  sendOptionsSchema,
} from './messages.ts';

/** A line on its way to another node. */
export interface Packet {
  readonly line: string;
  readonly kind?: string;
}

/**
 * Why a node wakes up: to start, to check that it has started, for its topology, for a message to itself, or for the
 * program's deadline, in microseconds since the nodes started.
 */
export type Timer = 'start' | 'check' | 'topology' | Packet | number;

/** The node object of a program's handlers. */
export type Node = MembershipNode<unknown, Packet, Timer, TimedValues> & WithProgramContext;

/** Sends a program's message to a node, or records the report that it contains. */
export function route(
  node: Node,
  message: Message,
  line: string,
  { reports }: Declaration = {},
): void {
  const { dest, body } = message;
  if (dest === REPORT_ADDRESS) recordReport(node, body);
  else if (dest === nodeAddress(node.id)) node.setTimer(0, toPacket(node, message, line));
  else send(node, requireNode(node, dest), message, line, reports?.includes('bytes') === true);
}

function toPacket({ programContext }: Node, message: Message, line: string): Packet {
  return { line: programContext.isFormer ? line : rewriteMessage(line, message) };
}

function send(
  node: Node,
  peer: number,
  message: Message,
  line: string,
  statesBytes: boolean,
): void {
  const { body } = message;
  const options =
    body.gossip === undefined ? {} : parseField(sendOptionsSchema, body.gossip, 'body.gossip');
  if (statesBytes && options.bytes === undefined) {
    throw new Error(
      `the program wrote ${quoted(line)} without body.gossip.bytes: state the size of every message, or remove "bytes" from gossip.reports`,
    );
  }
  const packet = { ...toPacket(node, message, line), kind: options.kind ?? String(body.type) };
  const bytes = options.bytes ?? Buffer.byteLength(line);
  if (options.transport === 'stream') node.send(peer, packet, bytes);
  else if (options.transport === 'dialed') node.dial(peer, packet, bytes);
  // Datagrams are the default, because Maelstrom may also drop and reorder messages.
  else node.sendDatagram(peer, packet, bytes);
}

/** Records the items of a `read_ok`, and returns them. */
export function recordItems(node: Node, messages: unknown): readonly number[] {
  // Go encodes an empty list as null.
  if (messages === null) return [];
  if (!Array.isArray(messages))
    throw new Error(
      `the program wrote a read_ok without a list named "messages". ${BROADCAST_ONLY}`,
    );
  for (const item of messages) node.merge(requireItem(node, item), null);
  return messages;
}

/** Returns an item that a program has named. Throws if there is no such item. */
function requireItem(node: Node, item: unknown): number {
  try {
    if (typeof item === 'number' && item >>> 0 === item) {
      node.has(item);
      return item;
    }
  } catch {
    // The error below speaks in the program's terms.
  }
  throw new Error(
    `the program reported the item ${visibleLine(JSON.stringify(item).slice(0, 60))}, which was never broadcast: report the "message" of a broadcast request unchanged, as a number`,
  );
}

function recordReport(node: Node, body: Message['body']): void {
  const report = parseField(reportSchema, body, 'body');
  if (report.type === 'believe')
    node.believe(requireNode(node, report.peer), report.belief, report.address);
  else if (report.type === 'accuse') node.accuse(requireNode(node, report.peer));
  else if (report.type === 'count') node.count(report.counter, report.amount);
  else {
    const item = requireItem(node, report.message);
    // The source gets its item from a client, which is not a copy.
    if (!isClient(report.from)) node.deliver(item, requireNode(node, report.from));
  }
}

function requireNode({ nodeCount }: Node, address: string): number {
  const found = findNode(address, nodeCount);
  if (found !== null) return found;
  const hint = /^(lin|seq|lww)-/.test(address) ? "; Gossip has none of Maelstrom's services" : '';
  throw new Error(
    `the program used the unknown address ${quoted(address)}: the nodes are n0 to ${nodeAddress(nodeCount - 1)}${hint}`,
  );
}
