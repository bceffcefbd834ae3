import * as z from 'zod';
import { inputError, msg, setting } from '../../../base/errors/index.ts';
import {
  createRegistry,
  type Plugin,
  type PluginKind,
  type Registry,
} from '../../../base/plugins/registry.ts';
import { isObject } from '../../../base/schema/record.ts';
import { quoted } from '../../../base/text/index.ts';
import flood from './builtin/flood.ts';
import { BUILTIN_PROTOCOLS } from './builtin-protocols.ts';
import type { ProtocolDescription } from './description.ts';
import { EPIDEMICS } from './epidemics.ts';
import { onMembership } from './on-membership.ts';
import type { Protocol } from './protocol.ts';
import { findDescription } from './stored-description.ts';
import { isMembership, isTimedProtocol, type TimedProtocol } from './timed-protocol.ts';
import { createTimedProtocolSchema, TIMED_PROTOCOLS } from './timed-protocols.ts';

/** A protocol with its name and its origin. */
export interface LoadedProtocol extends Omit<Plugin<Protocol>, 'code'> {
  readonly name: string;
  /** Use `isTimedProtocol` to distinguish the two types. */
  readonly protocol: Protocol | TimedProtocol;
}

type Code = LoadedProtocol['protocol'];

/** The available protocols: the built-in protocols (the default first) and the user's custom protocols. */
export type Protocols = Registry<LoadedProtocol>;

/** The maximum length of a protocol's arrays: the message, the state per node, and the state per neighbor. */
const MAX_ARRAY_LENGTH = 64;

const aggregate = z.enum(
  ['minimum', 'maximum', 'mean'],
  'it must be "minimum", "maximum" or "mean"',
);
const flag = z.boolean('it must be true or false');
const count = (min: number) => {
  const error = `it must be an integer from ${min} to ${MAX_ARRAY_LENGTH}`;
  return z.int(error).min(min, error).max(MAX_ARRAY_LENGTH, error);
};
const method = (parameters: string) =>
  z.custom((value) => typeof value === 'function', `it must be a function (${parameters})`);

/** The schema of a custom exchange protocol, which is the default export of its file. */
const exchangeShape = z.object(
  {
    summary: z
      .string('it must be a single-line string')
      .regex(/^[^\r\n]+$/, 'it must be a single-line string'),
    speakers: z.enum(
      ['both', 'initiator', 'partner'],
      "it must be 'both', 'initiator' or 'partner'",
    ),
    aggregates: z
      .array(aggregate, 'it must be a list whose entries are "minimum", "maximum" or "mean"')
      .min(1, 'it must have at least one entry'),
    keepsMean: flag.optional(),
    supports: z.object(
      { synchronous: flag, fanOut: flag, interest: flag },
      'it must be an object with the fields "synchronous", "fanOut" and "interest"',
    ),
    numbers: z.object(
      { message: count(1), node: count(0), neighbor: count(0) },
      'it must be an object with the fields "message", "node" and "neighbor"',
    ),
    sum: z
      .object(
        {
          held: method('node'),
          sent: method('request').optional(),
          repaired: method('request, reply').optional(),
        },
        'it must be an object with a function named "held"',
      )
      .optional(),
    begin: method('node').optional(),
    say: method('node, message'),
    hear: method('node, message'),
    isNews: method('node, message'),
  },
  'it must be a protocol: an object with the fields "summary", "speakers", "aggregates", "supports", "numbers", "say", "hear" and "isNews" (for an exchange protocol), or with the fields "summary", "publish" and "receive" (for a timed protocol)',
);

/** The plugin definition for protocols. */
export const PROTOCOL: PluginKind<Protocol | TimedProtocol> = {
  noun: 'protocol',
  meant: new Map([
    ...['memberlist', 'consul', 'serf', 'nomad', 'lifeguard'].map(
      (word) => [word, 'swim'] as const,
    ),
    ...['ic', 'independent-cascade'].map((word) => [word, 'cascade'] as const),
    ['chitchat', 'scuttlebutt'],
    ['quickwit', 'scuttlebutt with the preset quickwit'],
    ['cassandra', 'scuttlebutt with the preset cassandra'],
  ]),
  builtin: { ...BUILTIN_PROTOCOLS, ...TIMED_PROTOCOLS, ...EPIDEMICS },
  replaceable: Object.keys({ ...TIMED_PROTOCOLS, ...EPIDEMICS }),
  unsupported: new Map([
    [
      'sis',
      'its nodes forget the rumor and get it again, so a run has no final size, and outcomes such as residue and t50 would be wrong. Use sir if nodes stop permanently, or si if they never stop',
    ],
  ]),
  shape: z.unknown().superRefine((code, context) => {
    // Also treat the export as a timed protocol if its handlers are misnamed (onPublish and onReceive instead of
    // publish and receive), so that the error messages are about the right kind of protocol.
    const isTimed =
      isTimedProtocol(code) || (isObject(code) && 'onReceive' in code && !('hear' in code));
    const { error } = (isTimed ? createTimedProtocolSchema(code) : exchangeShape).safeParse(code);
    for (const issue of error?.issues ?? []) context.addIssue({ ...issue });
  }),
  isName: (name) => /^[a-z][a-z0-9_-]{0,62}$/.test(name),
  nameRule: 'has up to 63 lower case letters, digits, - and _, and begins with a letter',
};

const TIMED_NAMES = Object.keys(TIMED_PROTOCOLS);

/** The names of the built-in membership protocols. */
export const MEMBERSHIP_PROTOCOLS = TIMED_NAMES.filter((name) =>
  isMembership(TIMED_PROTOCOLS[name]),
);

/**
 * A representative built-in protocol for each role. They serve as examples in messages, and as stand-ins for custom
 * protocols.
 */
export const TYPICAL_PROTOCOLS = {
  simplest: 'flood',
  broadcast: 'gossipsub',
  fullViews: 'swim',
  partialViews: 'hyparview',
  joined: 'plumtree+hyparview',
} as const;

/** The names of all combinations of a built-in broadcast protocol and a built-in membership protocol. */
export const JOINED_PROTOCOLS = TIMED_NAMES.flatMap((upper) =>
  MEMBERSHIP_PROTOCOLS.includes(upper)
    ? []
    : MEMBERSHIP_PROTOCOLS.map((lower) => `${upper}+${lower}`),
);

/**
 * Creates the set of available protocols from a registry (default: the built-in protocols). A name such as
 * `plumtree+hyparview` denotes a broadcast protocol on top of a membership protocol. At most one of the two may be a
 * custom protocol. The combination then reports the custom protocol's file as its own file.
 */
export function createProtocols(registry = createRegistry(PROTOCOL)): Protocols {
  /**
   * Takes a name such as `a+b`, and returns the protocol whose file is reported as the file of the combination. This is
   * the custom protocol if there is one, and otherwise the first protocol.
   */
  const mainPart = (name: string) => name.split('+').find(registry.isCustom) ?? name.split('+')[0];
  return {
    names: registry.names,
    isCustom: (name) => registry.isCustom(mainPart(name)),
    fileOf: (name) => registry.fileOf(mainPart(name)),
    async load(name, wanted) {
      const parts = name.split('+');
      validateNameParts(parts, registry.isCustom);
      const main = await registry.load(mainPart(name), wanted);
      const loaded = parts.map((part) => (part === mainPart(name) ? main : registry.load(part)));
      const codes = (await Promise.all(loaded)).map(({ code }) => code);
      const { code: _, ...origin } = main;
      return { name, protocol: combineProtocols(parts, codes), ...origin };
    },
  };
}

function validateNameParts(parts: readonly string[], isCustom: (name: string) => boolean): void {
  if (parts.length === 1) return;
  const name = quoted(parts.join('+'));
  if (parts.length > 2 || parts.includes('')) {
    throw inputError(
      msg`${name} is not a valid protocol: "+" joins one broadcast protocol and one membership protocol, as in plumtree+hyparview; to compare protocols, list them, as in ${setting({ protocol: ['flood', 'plumtree'] })}`,
    );
  }
  if (!parts.every(isCustom)) return;
  throw inputError(
    `${name} joins two custom protocols, but a simulation can load only one custom protocol file: write a single file that imports both protocols and exports onMembership(broadcast, membership); import onMembership from the gossip package`,
  );
}

/**
 * Returns the protocol that is actually run. If `protocol` is a membership protocol that cannot publish items itself,
 * flooding is added on top to spread the items. Any other protocol is returned unchanged.
 */
export function withFlooding(protocol: TimedProtocol): TimedProtocol {
  if (!isMembership(protocol) || protocol.publish !== undefined) return protocol;
  const flooded = onMembership(flood as TimedProtocol, protocol);
  // The user did not ask for a broadcast protocol, so keep the membership protocol's default workload.
  const defaults: typeof flooded.defaults = (values, preset) =>
    protocol.defaults?.(values, preset) ?? {};
  const original = findDescription(protocol);
  const description: ProtocolDescription | undefined = original && {
    ...flooded.description,
    title: original.title,
    citation: original.citation,
    methods: [...(original.methods ?? []), FLOODING],
  };
  return Object.assign(flooded, { defaults, description, libraryLimits: protocol.libraryLimits });
}

const FLOODING = {
  text: 'Items are flooded: each node forwards a new item to the peers in its membership view.',
  when: { items: true },
};

/**
 * Placeholders for the custom protocol in a combination such as `a+b`, used when custom code is not loaded. They
 * declare no parameters, costs or description.
 */
const UNKNOWN_BROADCAST: TimedProtocol = { summary: 'unknown', publish() {}, receive() {} };
const UNKNOWN_MEMBERSHIP = { ...UNKNOWN_BROADCAST, membership: { views: 'full' } };

/**
 * Looks up a timed protocol by name, without loading custom code. If the name combines a built-in protocol with a
 * custom protocol (`a+b`), a placeholder replaces the custom protocol.
 *
 * @param custom the name of the custom protocol, if any. This is needed because a custom protocol can have the same
 * name as a built-in protocol.
 */
export function findBuiltIn(name: string, custom?: string): TimedProtocol | undefined {
  const parts = name.split('+');
  const [upper, lower] = parts.map((part) =>
    part !== custom && Object.hasOwn(TIMED_PROTOCOLS, part) ? TIMED_PROTOCOLS[part] : undefined,
  );
  if (parts.length === 1) return upper && withFlooding(upper);
  const below = lower ?? UNKNOWN_MEMBERSHIP;
  const isKnown = (upper ?? lower) !== undefined && !isMembership(upper) && isMembership(below);
  return isKnown ? onMembership(upper ?? UNKNOWN_BROADCAST, below) : undefined;
}

function combineProtocols(names: readonly string[], codes: readonly Code[]): Code {
  const [upper, lower] = codes;
  if (lower === undefined) return isTimedProtocol(upper) ? withFlooding(upper) : upper;
  const refuse = (problem: string) => inputError(`${names.join('+')}: ${problem}`);
  const isBroadcast = (code: Code) => isTimedProtocol(code) && !isMembership(code);
  const fix = [
    names.find((_, part) => isBroadcast(codes[part])) ?? 'plumtree',
    names.findLast((_, part) => isMembership(codes[part])) ?? 'hyparview',
  ].join('+');
  if (!isTimedProtocol(upper) || isMembership(upper)) {
    throw refuse(
      `${names[0]} is not a broadcast protocol: put a broadcast protocol before the "+", as in ${fix}`,
    );
  }
  if (!isMembership(lower)) {
    throw refuse(
      `${names[1]} is not a membership protocol: put a membership protocol after the "+", as in ${fix}`,
    );
  }
  try {
    return onMembership(upper, lower);
  } catch (error) {
    throw refuse((error as Error).message);
  }
}
