import * as z from 'zod';
import { parseDecimal } from '../base/schema/index.ts';
import { toBoolean } from '../base/text/index.ts';
import { NO_FILE } from '../member/saved/state-file-names.ts';

/** The port on which runners call a node by default, as in the original Python implementation. */
export const DEFAULT_PORT = 50051;

// These only convert text. What does not convert stays text, so that `findProblems` reports it with all other problems.
const text = z.string().optional();
const integer = text.transform((given) =>
  /^\s*[+-]?\d+\s*$/.test(given ?? '') ? Number(given) : given,
);
const boolean = text.transform((given) => given && toBoolean(given));
const splitList = (given: string): string[] => given.split(',').map((item) => item.trim());
const list = text.transform((given) => (given ? splitList(given) : undefined));
const numbers = list.transform((items) =>
  items?.map((item) => (Number.isNaN(parseDecimal(item)) ? item : parseDecimal(item))),
);

/** Declares a variable that sets the option at a path such as `measures.degree`. */
function sets<Schema extends z.ZodType>(option: string, schema: Schema, description: string) {
  return schema.meta({ option, description });
}

/** The environment variables of a node. They include all of the original Python implementation. */
export const NODE_VARIABLES = z.object({
  HOSTNAME: sets('name', text, 'Required. The name by which its neighbors know the node.'),
  NEIGHBORS: sets(
    'neighbors',
    text.transform((given) => given && splitList(given)),
    'Required without `JOIN`. Its neighbors, each as `name`, `name:port` or `name=host:port` for TCP, or as `name=URL` for HTTP. A name alone is a host name, whose port is `PEER_PORT`. With a period, a neighbor without `=` may answer with any name, and any other must have the given one.',
  ),
  JOIN: sets(
    'join',
    list,
    'In place of `NEIGHBORS`: seeds, each as `host`, `host:port` or a URL. A host may have many addresses, and may be this node. Without a port, it has `PEER_PORT`. The node joins their cluster, and picks its neighbors itself. It implies a `GOSSIP_PERIOD` of `1s`.',
  ),
  FOUNDER: sets(
    'founder',
    text.transform((given) => given || undefined),
    'With `JOIN`: the `HOSTNAME` of the only node that may found a cluster while a seed does not answer. Default: any node may, after 10 s.',
  ),
  ADVERTISE: sets(
    'advertise',
    text.transform((given) => given || undefined),
    'The `host:port` or URL at which other nodes reach a node with a period. Default: its peer port, at the address that its connections to them have. It is required if all seeds are URLs.',
  ),
  ZONE: sets(
    'zone',
    text.transform((given) => given?.trim() || undefined),
    'The zone of a node with a period, such as `eu-west-1a`. With `JOIN`, a write enters each other zone once. Default, also if it is empty: no zone.',
  ),
  TAGS: sets(
    'tags',
    list,
    'What a node with a period tells the other members about itself, such as `role=web,port=80`, in at most 512 bytes. A value may have `=`, but no comma.',
  ),
  NODE_VALUE: sets(
    'value',
    integer,
    'The start value, an int32. Default: a random integer from 0 to 100.',
  ),
  RANDOM_INITIALIZATION: text
    .transform((given) => (given ? toBoolean(given) : undefined))
    .describe(
      '`False` requires `NODE_VALUE`, and `True` ignores it. Default: `False` if `NODE_VALUE` is set.',
    ),
  GOSSIP_PERIOD: sets(
    'period',
    text.transform((given) => given || undefined),
    'The time between the turns that the node takes itself, from `10ms` to `1h`. It then needs no runner, and refuses one. Default: it takes a turn only when `Gossip` is called.',
  ),
  STATE_FILE: sets(
    'stateFile',
    text.transform((given) => (given && !NO_FILE.test(given) ? given : undefined)),
    'A file in which the node saves its value and its entries before it acknowledges a write, and from which it continues after a restart. Its folder must exist. With `none`, they are only in memory. Default: with a period, `gossip node` and `deno task serve` use `HOSTNAME.state` in the working folder, from the first entry on; otherwise `none`.',
  ),
  GRPC_PORT: sets(
    'port',
    integer,
    `The port for gRPC, gRPC-web and Connect. Default: ${DEFAULT_PORT}. \`deno serve --port\` takes its place.`,
  ),
  PEER_PORT: sets(
    'peerPort',
    integer,
    'The TCP port for its neighbors. Default: none if all neighbors have a URL, 50052 with `JOIN` or if all have a loopback address and a port, and otherwise 90.',
  ),
  PEER_HOST: sets(
    'peerHost',
    text,
    'The address of that port. Default: 127.0.0.1, and with a period also ::1, if all neighbors or seeds have a loopback address and a port. Otherwise all addresses, but a node without a period uses the address of `HOSTNAME` if it has one.',
  ),
  PEER_FRAMING: sets(
    'peerFraming',
    boolean,
    '`False` sends each request over TCP as exactly `name:value`, on a new connection, for a neighbor that accepts no whitespace in it. A node with a period ignores it. Default: `True`.',
  ),
  GOSSIP_PATH_PREFIX: sets(
    'pathPrefix',
    text.transform((given) => given || undefined),
    'A path, such as `/gossip`, under which the node also serves all its routes.',
  ),
  ALLOW_ORIGINS: sets(
    'allowOrigins',
    list,
    'The origins whose pages may call the node, such as `http://localhost:8080`.',
  ),
  REQUIRE_TOKEN: boolean.describe(
    'With `True`, the node does not start without `GOSSIP_TOKEN`. Default: `False`.',
  ),
  GOSSIP_TOKEN: sets(
    'token',
    text,
    'The token that the node requires from its callers. Default: none, and `OfferValue`, `EntryService`, `MemberService` and, with a period, `StopApplication` work only if the node listens on loopback.',
  ),
  READ_TOKEN: sets(
    'readToken',
    text.transform((given) => given || undefined),
    'A token that lets a caller read and watch entries and members, and nothing else. It needs `GOSSIP_TOKEN`, and must differ from the other tokens.',
  ),
  PEER_TOKEN: sets(
    'peerToken',
    text,
    'The secret that all nodes share. It must differ from `GOSSIP_TOKEN`. A node with a period seals its messages with it. It needs one for URLs, and one of at least 16 characters beyond loopback. A node without a period sends it in exchanges over HTTP, and needs it for them if it has `GOSSIP_TOKEN`.',
  ),
  ACCEPTED_PEER_TOKEN: sets(
    'acceptedPeerToken',
    text.transform((given) => given || undefined),
    'A second token whose messages a node with a period accepts, while `PEER_TOKEN` is being replaced.',
  ),
  PEER_INSECURE: sets(
    'peerInsecure',
    boolean,
    '`True` lets a node without a period send `PEER_TOKEN` to `http://` URLs beyond loopback. Default: `False`.',
  ),
  ALGORITHM: sets(
    'algorithm',
    text,
    'The strategy that picks partners. `gossip strategies` lists the names. Default: `default`.',
  ),
  STRATEGY_DIR: sets(
    'strategyDirectory',
    text.transform((given) => given || undefined),
    'A folder with custom strategies.',
  ),
  FACTOR: sets(
    'parameters.factor',
    numbers,
    "The parameter `factor`: one value, or several to sweep. Default: the strategy's.",
  ),
  PRIOR_PARTNER_FACTOR: sets(
    'parameters.priorPartnerFactor',
    numbers,
    'The same for `priorPartnerFactor`, which varies faster in a sweep.',
  ),
  WEIGHTING_PARAM_A: sets(
    'parameters.weightingParamA',
    numbers,
    'The same for `weightingParamA`, which varies fastest.',
  ),
  FAVOR: sets(
    'parameters.favor',
    text,
    'Whom `factor` favors: partners `inside` or `outside` the community. Default: `inside`.',
  ),
  PARAMETERS: list.describe(
    'The parameters of a custom strategy, each with one value or several to sweep: `power=1,2,mode=fast`. In names and values, write `,`, `=` and `%` as `%2C`, `%3D` and `%25`. Text without any `name=value`, such as the flags of another program, is ignored with a warning.',
  ),
  REPETITIONS: sets(
    'repetitions',
    integer,
    "The number of runs after which `Reset` moves on in a sweep. Gossip's runner sets it. Default: 30.",
  ),
  COMMUNITY_NEIGHBORS: sets(
    'measures.sameCommunity',
    text.transform((given) =>
      given === undefined ? undefined : given === '' ? [] : splitList(given),
    ),
    "The names of the neighbors in the node's community. It may be empty.",
  ),
  SAME_COMMUNITY_PROBABILITIES_NEIGHBORS: sets(
    'measures.communityProbability',
    numbers,
    "For each neighbor, the share of its neighbors that are in this node's community.",
  ),
  NEIGHBORING_COMMUNITIES: sets(
    'measures.community',
    numbers,
    'For each neighbor, the id of its community.',
  ),
  BETWEENNESS_CENTRALITIES_NEIGHBORS: sets(
    'measures.betweenness',
    numbers,
    'For each neighbor, its betweenness, from 0 to 1.',
  ),
  EIGENVECTOR_CENTRALITIES_NEIGHBORS: sets(
    'measures.eigenvector',
    numbers,
    'For each neighbor, its eigenvector centrality, from 0 to 1.',
  ),
  HUB_SCORES_NEIGHBORS: sets(
    'measures.hubScore',
    numbers,
    'For each neighbor, its hub score, from 0 to 1.',
  ),
  DEGREES_NEIGHBORS: sets('measures.degree', numbers, 'For each neighbor, its degree.'),
  COMMON_NEIGHBORS: sets(
    'measures.commonNeighbors',
    numbers,
    'For each neighbor, the number of neighbors that it shares with this node.',
  ),
  PLANNED_ROUNDS: sets(
    'measures.plannedRounds',
    numbers,
    'For each neighbor, the rounds in which the timetable has this node call it: the sum of 2^(round - 1).',
  ),
  SEED: sets(
    'seed',
    integer,
    'The seed of the start value and of all picks. Default: a random seed.',
  ),
  NODE_INDEX: sets(
    'index',
    integer,
    'The index of the node in the graph, from 0, which `SEED` requires. Default: the number at the end of a `HOSTNAME` such as `sim-g0-n5`.',
  ),
  NODE_NUMBERS: sets(
    'numbers',
    numbers,
    'For a strategy that learns: the numeric id of the node, followed by that of each neighbor. The node expects turns in ascending order of these ids. Default: the numbers at the end of names such as `sim-g0-n5`. A node with `GOSSIP_PERIOD` needs none.',
  ),
  GRAPH_HASH: sets(
    'graphHash',
    text,
    "The SHA-256 of the graph's content in hex, which is combined with `SEED`.",
  ),
});

/** The variable of each option, by the option's path. */
export const OPTION_VARIABLES: ReadonlyMap<string, string> = new Map(
  Object.entries(NODE_VARIABLES.shape).flatMap(([variable, schema]) => {
    const option = schema.meta()?.option;
    return option === undefined ? [] : [[option as string, variable] as const];
  }),
);

export type Variables = Readonly<Record<string, string>>;

/**
 * Formats the value of PARAMETERS. It is not JSON, because it must need no quotes: shells remove them from a file of
 * variables, whereas `docker --env-file` keeps them.
 */
export function formatParameters(lists: Readonly<Record<string, readonly unknown[]>>): string {
  const encode = (value: unknown): string =>
    encodeURIComponent(`${value}`).replace(
      /[!'()*~]/g,
      (sign) => `%${sign.charCodeAt(0).toString(16)}`,
    );
  return Object.entries(lists)
    .map(([name, values]) => `${encode(name)}=${values.map(encode)}`)
    .join();
}

/** Whether an item of PARAMETERS begins with `name=`. Other programs use that variable for their command line. */
export function namesParameter(item: string): boolean {
  return /^[\w%][\w%.-]*\s*=/.test(item);
}

/** Parses the items of PARAMETERS. Returns null if they are malformed, or name a parameter twice. */
export function parseParameters(items: readonly string[]): Record<string, string[]> | null {
  const lists = new Map<string, string[]>();
  let values: string[] | undefined;
  for (const item of items) {
    const parts = item.split('=').map(decode);
    if (parts.length > 2 || parts.includes(null)) return null;
    if (parts.length === 2) {
      if (!parts[0] || lists.has(parts[0])) return null;
      values = [];
      lists.set(parts[0], values);
    }
    if (values === undefined) return null;
    values.push(parts.at(-1)!);
  }
  return Object.fromEntries(lists);
}

/** Matches a value in quotes, or one that seems to hold a further tag. */
const AMBIGUOUS_TAG = /^(["']).*\1$|[\s;][\w./-]+=/;

/** Parses the items of TAGS. Returns null if one has no `=` or is ambiguous, or if two have the same key. */
export function parseTags(items: readonly string[]): Record<string, string> | null {
  const pairs = items.filter(Boolean).map((item) => /^(.*?)\s*=\s*(.*)$/s.exec(item)?.slice(1));
  if (pairs.some((pair) => pair === undefined || AMBIGUOUS_TAG.test(pair[1]))) return null;
  const tags = Object.fromEntries(pairs as string[][]);
  return Object.keys(tags).length === pairs.length ? tags : null;
}

function decode(text: string): string | null {
  try {
    return decodeURIComponent(text.trim());
  } catch {
    return null;
  }
}
