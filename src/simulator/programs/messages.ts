/**
 * The lines that programs read and write. They follow the node protocol and the broadcast workload of Maelstrom
 * (https://github.com/jepsen-io/maelstrom/blob/main/doc/protocol.md). What Maelstrom lacks is in the optional field
 * `gossip` of a message's body, and in messages to the address `gossip`.
 */
import * as z from 'zod';
import { isObject, tryParseJson } from '../../base/schema/record.ts';
import { quoted } from '../../base/text/index.ts';

/** A message that a program has written. */
export interface Message {
  readonly dest: string;
  readonly body: Readonly<Record<string, unknown>>;
}

/** The address to which a program sends its reports. */
export const REPORT_ADDRESS = 'gossip';

/** The advice for a program that does not understand Gossip's requests. */
export const BROADCAST_ONLY =
  "Gossip needs a program for Maelstrom's broadcast workload, which handles topology, broadcast and read. Programs for other workloads, such as echo, do not run.";

/** Returns the address of the node with this index. */
export function nodeAddress(node: number): string {
  return `n${node}`;
}

/** Returns the index of the node with this address, or null if there is no such node. */
export function findNode(address: string, nodeCount: number): number | null {
  const node = /^n(0|[1-9]\d*)$/.test(address) ? Number(address.slice(1)) : nodeCount;
  return node < nodeCount ? node : null;
}

/** Checks whether an address belongs to a client, which in Gossip is the simulation itself. */
export function isClient(address: string): boolean {
  return /^c\d+$/.test(address);
}

/**
 * Returns the line for a request from a node's client.
 *
 * @param body an object with at least one field, or its JSON
 */
export function formatRequest(node: number, id: number, body: object | string): string {
  const fields = (typeof body === 'string' ? body : JSON.stringify(body)).slice(1, -1);
  return `{"src":"c${node + 1}","dest":"${nodeAddress(node)}","body":{${fields},"msg_id":${id}},"id":${id}}`;
}

/**
 * Writes a message again, as Maelstrom's network does: without blanks and needless escapes, and with only the last value
 * of a repeated key.
 *
 * @param message what `parseMessage` returned for the line
 */
export function rewriteMessage(line: string, message: Message): string {
  if (JSON.stringify(message) === line) return line;
  // Numbers keep their text, because a double would round a 64-bit hash, and turn 1.0 into an integer.
  const { rawJSON } = JSON as unknown as { rawJSON(text: string): unknown };
  const keepNumber = (_key: string, value: unknown, context?: { source: string }) =>
    typeof value === 'number' ? rawJSON(context!.source) : value;
  return JSON.stringify(JSON.parse(line, keepNumber));
}

/** Adds the field `id` to a message that lacks it. Maelstrom's network does so too, and some programs require it. */
export function withId(line: string, id: number): string {
  const hasId = line.includes('"id"') && Object.hasOwn(JSON.parse(line), 'id');
  return hasId ? line : `${line.trimEnd().slice(0, -1)},"id":${id}}`;
}

/** Matches a whole number in a line, unless it is part of a word, such as an address, or one of Maelstrom's ids. */
const NUMBER = /(?<![\w.]|"(?:id|msg_id|in_reply_to)":\s?)\d+/g;

/** Returns the numbers in a message that may be items. */
export function findItems(line: string): number[] {
  return line.match(NUMBER)?.map(Number) ?? [];
}

/** All nodes of a run get the same topology, which can have megabytes, so it is serialized only once. */
const topologies = new WeakMap<object, string>();

/** Returns the body of a `topology` request as JSON. `neighbors` is indexed by node, and must never change. */
export function formatTopology(neighbors: readonly (readonly number[])[]): string {
  if (!topologies.has(neighbors)) {
    const entries = neighbors.map((peers, node) => [nodeAddress(node), peers.map(nodeAddress)]);
    const body = { type: 'topology', topology: Object.fromEntries(entries) };
    topologies.set(neighbors, JSON.stringify(body));
  }
  return topologies.get(neighbors)!;
}

/** Parses a line of a program's stdout. Throws if it is not a message. */
export function parseMessage(line: string): Message {
  const message = tryParseJson(line);
  if (message === undefined) {
    throw new Error(
      `the program wrote ${quoted(line)} to stdout, which is not JSON: write one message per line to stdout, and all other text to stderr`,
    );
  }
  if (isObject(message) && typeof message.dest === 'string' && isObject(message.body))
    return message as unknown as Message;
  throw new Error(
    `the program wrote ${quoted(line)}, which is not a message: a message needs the string "dest" and the object "body"`,
  );
}

/** The `gossip` field of a message to another node. */
export const sendOptionsSchema = z.strictObject({
  transport: z.enum(['datagram', 'stream', 'dialed']).optional(),
  bytes: z.number().min(0).optional(),
  kind: z.string().optional(),
});

/** The body of a message to `REPORT_ADDRESS`. Each type stands for the method of `MembershipNode` with that name. */
export const reportSchema = z.discriminatedUnion('type', [
  z.object({ type: z.literal('deliver'), message: z.int(), from: z.string() }),
  z.object({
    type: z.literal('believe'),
    peer: z.string(),
    belief: z.enum(['alive', 'suspect', 'dead', 'left', 'unknown']),
    address: z.int().min(0).optional(),
  }),
  z.object({ type: z.literal('accuse'), peer: z.string() }),
  z.object({ type: z.literal('count'), counter: z.string(), amount: z.number().optional() }),
]);

/** A field that is validated later, as the field of `TimedProtocol` or `MembershipProtocol` with the same name. */
const protocolField = z.unknown().optional();
const amount = z.number().min(0).optional();

/** The `gossip` field of `init_ok`, in which a program describes itself. */
export const declarationSchema = z.strictObject({
  summary: protocolField,
  parameters: protocolField,
  presets: protocolField,
  warmUp: protocolField,
  kinds: protocolField,
  counters: protocolField,
  peakCounters: protocolField,
  membership: protocolField,
  description: z.record(z.string(), z.unknown()).optional(),
  defaults: z
    .strictObject({
      items: amount,
      itemBytes: amount,
      streamTimeout: amount,
      mtu: amount,
      afterFaults: amount,
    })
    .optional(),
  /** Whether the program handles `broadcast`. Default: true, unless it declares `membership`. */
  broadcasts: z.boolean().optional(),
  /** With `deliveries`, the program reports each copy of an item. With `bytes`, it states the size of each message. */
  reports: z.array(z.enum(['deliveries', 'bytes'])).optional(),
  /** With `warmUp`, `init` says how much of it remains. The others are handlers, whose calls become requests. */
  receives: z.array(z.enum(['leave', 'unreachable', 'reachable', 'warmUp'])).optional(),
});

/** What a program says about itself. */
export type Declaration = z.infer<typeof declarationSchema>;

/** Validates a part of a message. Throws an error that names the invalid field, as a path below `place`. */
export function parseField<Value>(schema: z.ZodType<Value>, value: unknown, place: string): Value {
  const result = schema.safeParse(value);
  if (result.success) return result.data;
  const [{ path, message }] = result.error.issues;
  throw new Error(`the program wrote an invalid ${[place, ...path].join('.')}: ${message}`);
}
