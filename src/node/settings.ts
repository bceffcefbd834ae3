/** Validates the options of a node service, and adds their defaults. */
import { type GossipError, inputError } from '../base/errors/index.ts';
import { jsonLog } from '../base/log.ts';
import { suggestion } from '../base/plugins/registry.ts';
import { isName } from '../base/schema/index.ts';
import { isRecord, toRecord } from '../base/schema/record.ts';
import { readSecret } from '../base/schema/secret.ts';
import { formatCount, quoted, redactUrl } from '../base/text/index.ts';
import { checkTags } from '../member/membership/profile.ts';
import type { MemberSettings } from '../member/settings.ts';
import { isOrigin, isServiceLink } from '../server/address.ts';
import type { Measure } from '../strategies/index.ts';
import {
  type Contacts,
  parseNamedAddress,
  parseNodeNumber,
  parseSeed,
  readEndpoint,
} from '../transport/names.ts';
import { MAX_VALUE, MIN_VALUE } from '../transport/transport.ts';
import { MANUAL, PERIOD_RANGE, parsePeriod } from './clock/period.ts';
import { DEFAULT_REPETITIONS } from './defaults.ts';
import { guardLog } from './log.ts';
import type { NodeServiceOptions } from './options.ts';
import { findTokenProblems } from './tokens.ts';

const TOKENS = ['token', 'readToken', 'peerToken', 'acceptedPeerToken'] as const;
const ALTERNATIVES = [
  ['strategies', 'strategyDirectory'],
  ['storage', 'stateFile'],
] as const;
const JOIN_PERIOD = '1s';

type Defaulted = 'algorithm' | 'repetitions' | 'index' | 'log' | 'nameOption';

/** Valid options, with the defaults that are the same on every platform. */
export interface NodeSettings
  extends Omit<NodeServiceOptions, Defaulted | 'neighbors'>,
    Required<Pick<NodeServiceOptions, Defaulted>>,
    Contacts,
    Pick<MemberSettings, 'isStateFileDefault'> {}

/**
 * Validates options, and adds their defaults.
 *
 * @throws GossipError `input` with a line for each problem
 */
export function resolveOptions(given: NodeServiceOptions): NodeSettings {
  const options = validateOptions(given ?? {});
  const { name, log = jsonLog } = options;
  return {
    ...options,
    ...resolveContacts(options),
    algorithm: options.algorithm ?? 'default',
    repetitions: options.repetitions ?? DEFAULT_REPETITIONS,
    index: options.index ?? parseIndex(name) ?? 0,
    // Several nodes may share a process, and so a log.
    log: guardLog((message, fields) => log(message, { node: name, ...fields })),
    nameOption: options.nameOption ?? String,
  };
}

function resolveContacts(
  options: NodeServiceOptions,
): Pick<NodeSettings, 'period' | 'neighbors' | 'seeds'> {
  const { neighbors = [], join, peerPort, period = join && JOIN_PERIOD } = options;
  return {
    period,
    neighbors: neighbors.map((text) => ({
      ...parseNamedAddress(text)!,
      // To a program's own transport, a name alone is no address.
      hasAnyName: !text.includes('=') && (options.transport === undefined || text.includes(':')),
    })),
    seeds: join?.map((text) => parseSeed(text, peerPort)!) ?? [],
  };
}

/**
 * Returns the options with their tokens trimmed.
 *
 * @param otherProblems what the caller has found, which is reported in the same error
 * @throws GossipError `input` with a line for each problem
 */
export function validateOptions<Options extends NodeServiceOptions>(
  given: Options,
  otherProblems: readonly string[] = [],
): Options {
  const nameOption = resolveNameOption(given);
  const problems: string[] = [];
  const reject = (problem: string): void => void problems.push(problem);
  const trimmed: Partial<Record<(typeof TOKENS)[number], string>> = {};
  for (const key of TOKENS) {
    if (isText(given[key]))
      trimmed[key] = readSecret(nameOption(key), given[key], 'expected', reject);
  }
  const options = { ...given, ...trimmed };
  problems.push(...findProblems(options), ...otherProblems);
  if (problems.length > 0) throw listProblems(problems);
  return options;
}

/** Returns one error with a line for each problem, indented to align after "gossip: ". */
export function listProblems(problems: readonly string[]): GossipError {
  return inputError(problems.join('\n        '));
}

/** Returns what is wrong with a value, as the rest of a sentence about it, or null if nothing is. */
type Check = (input: unknown) => string | null;

function mustBe(what: string, isValid: (input: unknown) => boolean): Check {
  return (input) => (isValid(input) ? null : `is ${formatInput(input)}: it must be ${what}`);
}

function listOf(what: string, isValid: (item: unknown) => boolean): Check {
  return (input) => {
    if (!Array.isArray(input)) return `is ${formatInput(input)}: it must be a list of ${what}`;
    const wrong = input.findIndex((item) => !isValid(item));
    if (wrong === -1) return null;
    const item = input[wrong] === '' ? 'nothing' : formatInput(input[wrong]);
    return `has ${item} at position ${wrong + 1}: it must be a list of ${what}`;
  };
}

/** Describes a given value after "is", such as `missing` or `"abc"`. */
export function formatInput(input: unknown): string {
  if (input === undefined) return 'missing';
  if (input === '') return 'empty';
  if (typeof input === 'string') return quoted(redactUrl(input));
  return typeof input === 'number' || input === null ? `${input}` : `of the type ${typeof input}`;
}

const isText = (input: unknown): input is string => typeof input === 'string' && input !== '';
const isFunction = (input: unknown): boolean => typeof input === 'function';
const isBetween = (minimum: number, maximum: number) => (input: unknown) =>
  typeof input === 'number' && input >= minimum && input <= maximum;
const isInteger = (minimum: number, maximum: number) => (input: unknown) =>
  Number.isInteger(input) && isBetween(minimum, maximum)(input);
const integer = (minimum: number, maximum: number): Check =>
  mustBe(`an integer from ${minimum} to ${maximum}`, isInteger(minimum, maximum));

function checkPort(input: unknown): string | null {
  if (!isServiceLink(input)) return integer(0, 65535)(input);
  return `is ${formatInput(input)}, which Kubernetes sets for a Service of that name: set it to a port number, or set enableServiceLinks: false in the pod's spec`;
}

function checkToken(input: unknown): string | null {
  return isText(input) ? null : 'is empty or not a string: it must be the token';
}

function checkPeerToken(input: unknown): string | null {
  if (isText(input) && /^[\x21-\x7e]+$/.test(input)) return null;
  return 'is not a token: it must be one or more ASCII characters, without spaces or line breaks';
}

export const checkValue: Check = integer(MIN_VALUE, MAX_VALUE);

const MAX_INDEX = 2 ** 32 - 1;
const BOOLEAN = mustBe('true or false', (input) => typeof input === 'boolean');
const CENTRALITIES = listOf('numbers from 0 to 1', isBetween(0, 1));

const MEASURE_CHECKS: Readonly<Record<Measure, Check>> = {
  degree: listOf('integers of at least 1', isInteger(1, Number.MAX_SAFE_INTEGER)),
  sameCommunity: listOf('ones and zeros', isInteger(0, 1)),
  community: listOf('community ids (integers of at least 0)', isInteger(0, 2 ** 24 - 1)),
  communityProbability: listOf('numbers above 0 and at most 1', isBetween(Number.MIN_VALUE, 1)),
  betweenness: CENTRALITIES,
  eigenvector: CENTRALITIES,
  hubScore: CENTRALITIES,
  commonNeighbors: listOf('integers of at least 0', isInteger(0, Number.MAX_SAFE_INTEGER)),
  plannedRounds: listOf(`integers from 0 to ${2 ** 31 - 1}`, isInteger(0, 2 ** 31 - 1)),
};

const CHECKS: Readonly<Record<keyof NodeServiceOptions | 'port', Check>> = {
  name: mustBe(
    'the name of this node as its neighbors know it, such as a or sim-g0-n5',
    (input) => isText(input) && isName(input),
  ),
  neighbors: listOf(
    'neighbors, each as name, name:port, name=host:port or name=URL (http or https, without a user or a query)',
    (item) => isText(item) && parseNamedAddress(item) !== null,
  ),
  join: listOf(
    'seeds, each as host, host:port or URL (http or https, without a user or a query)',
    (item) => isText(item) && parseSeed(item) !== null,
  ),
  founder: mustBe(
    'the name of a seed, such as gossip-0',
    (input) => isText(input) && isName(input),
  ),
  advertise: mustBe(
    'the host:port or the URL at which other nodes reach this one, such as 10.0.0.7:50052',
    (input) => isText(input) && readEndpoint(input) !== null,
  ),
  zone: mustBe(
    'a name of letters, digits, ".", "_" and "-", such as eu-west-1a',
    (input) => isText(input) && isName(input),
  ),
  tags: checkTags,
  algorithm: mustBe('a name that "gossip strategies" lists, such as default', isText),
  parameters: mustBe('an object with a value or a list for each parameter', isRecord),
  measures: mustBe('an object with a list for each measure', isRecord),
  value: checkValue,
  period: mustBe(
    PERIOD_RANGE,
    (input) => input === MANUAL || (isText(input) && parsePeriod(input) !== null),
  ),
  repetitions: integer(1, 2 ** 31 - 1),
  seed: integer(0, Number.MAX_SAFE_INTEGER),
  graphHash: mustBe('64 hexadecimal digits', (input) => /^[0-9a-f]{64}$/i.test(`${input}`)),
  index: integer(0, MAX_INDEX),
  numbers: listOf('integers', Number.isSafeInteger),
  strategies: mustBe('an object with a strategy for each name', isRecord),
  strategyDirectory: mustBe('the path of a folder', isText),
  transport: mustBe('an object with the methods listen and exchange', (input) =>
    [toRecord(input).listen, toRecord(input).exchange].every(isFunction),
  ),
  storage: mustBe('an object with the methods load and save', (input) =>
    [toRecord(input).load, toRecord(input).save].every(isFunction),
  ),
  stateFile: mustBe('the path of a file', isText),
  // `readNodeOptions` returns it for whoever serves the handler.
  port: checkPort,
  peerPort: checkPort,
  peerHost: mustBe('an address or a name of this machine', isText),
  peerFraming: BOOLEAN,
  pathPrefix: mustBe(
    'a path of letters, digits, ".", "_", "~" and "-", such as /gossip',
    (input) => isText(input) && /^(\/(?!\.\.?(\/|$))[\w.~-]+)*\/?$/.test(input),
  ),
  allowOrigins: listOf('origins, such as http://localhost:8080', (item) => isOrigin(`${item}`)),
  // A token must not appear in a message.
  token: checkToken,
  readToken: checkToken,
  peerToken: checkPeerToken,
  acceptedPeerToken: checkPeerToken,
  peerInsecure: BOOLEAN,
  onChange: mustBe('a function', isFunction),
  onEntry: mustBe('a function', isFunction),
  onStop: mustBe('a function', isFunction),
  log: mustBe('a function', isFunction),
  nameOption: mustBe('a function', isFunction),
};

/** Yields a sentence for each option that is missing, invalid, or in conflict with another. */
export function* findProblems(options: NodeServiceOptions): Generator<string> {
  const { name, join, neighbors = join && [], measures = {}, seed, index, numbers } = options;
  const nameOption = resolveNameOption(options);
  const invalid = [
    ...runChecks({ ...options, name, neighbors }, CHECKS, nameOption),
    ...runChecks(toRecord(measures), MEASURE_CHECKS, (key) => nameOption(`measures.${key}`)),
  ];
  yield* invalid;
  if (invalid.length > 0) return;

  const NAME = nameOption('name');
  const NEIGHBORS = nameOption('neighbors');
  const names = neighbors!.map((text) => parseNamedAddress(text)!.name);
  const seen = new Set<string>();
  const twice = names.find((neighbor) => seen.size === seen.add(neighbor).size);
  if (names.length === 0 && join === undefined)
    yield `${NEIGHBORS} is empty: it must name at least one neighbor`;
  if (join?.length === 0) yield `${nameOption('join')} is empty: it must name at least one seed`;
  if (join !== undefined && names.length > 0)
    yield `${nameOption('join')} cannot be combined with ${NEIGHBORS}: remove one of them`;
  if (options.founder !== undefined && join === undefined)
    yield `${nameOption('founder')} needs ${nameOption('join')}: remove it, or name seeds`;
  for (const option of ['zone', 'tags'] as const) {
    if (options[option] !== undefined && (options.period ?? join) === undefined)
      yield `${nameOption(option)} needs ${nameOption('join')} or ${nameOption('period')}: remove it, or set one of them`;
  }
  if (twice !== undefined) yield `${NEIGHBORS} lists ${twice} twice: name each neighbor once`;
  if (names.includes(name))
    yield `${NEIGHBORS} names the node itself, ${name}: it must name only its neighbors`;
  for (const [measure, list] of Object.entries(measures)) {
    if (list === undefined || list.length === names.length) continue;
    yield `${nameOption(`measures.${measure}`)} has ${formatCount(list.length, 'number')}, but ${NEIGHBORS} has ${formatCount(names.length, 'name')}: give one number for each neighbor`;
  }
  if (numbers && (numbers.length !== names.length + 1 || new Set(numbers).size < numbers.length))
    yield `${nameOption('numbers')} must have ${names.length + 1} different numbers: one for this node, then one for each name in ${NEIGHBORS}`;
  if (seed !== undefined && (index ?? parseIndex(name)) === undefined)
    yield `${nameOption('index')} is missing, and ${NAME} (${name}) does not end in -n<number>: ${nameOption('seed')} needs the node's index in the graph, so that nodes draw different numbers`;
  for (const [one, other] of ALTERNATIVES) {
    if (options[one] !== undefined && options[other] !== undefined)
      yield `${nameOption(one)} cannot be combined with ${nameOption(other)}: remove one of them`;
  }
  yield* findTokenProblems({ ...options, ...resolveContacts(options) }, nameOption);
}

function resolveNameOption({ nameOption }: NodeServiceOptions): NodeSettings['nameOption'] {
  return isFunction(nameOption) ? nameOption! : String;
}

function* runChecks(
  given: Readonly<Record<string, unknown>>,
  checks: Readonly<Record<string, Check>>,
  nameKey: (key: string) => string,
): Generator<string> {
  for (const [key, input] of Object.entries(given)) {
    if (input === undefined && key !== 'name' && key !== 'neighbors') continue;
    const problem = Object.hasOwn(checks, key)
      ? checks[key](input)
      : `is not an option${suggestion(key, Object.keys(checks))}`;
    if (problem !== null) yield `${nameKey(key)} ${problem}`;
  }
}

function parseIndex(name: string): number | undefined {
  const number = parseNodeNumber(name);
  return number !== undefined && number <= MAX_INDEX ? number : undefined;
}
