import { microseconds } from '../../../src/base/schema/units.ts';
import { toFlag } from '../../../src/simulator/model/notation/to-flags.ts';
import {
  BUILTIN_PROTOCOLS,
  findsMean,
} from '../../../src/simulator/model/protocols/builtin-protocols.ts';
import { EPIDEMICS } from '../../../src/simulator/model/protocols/epidemics.ts';
import { isMembership } from '../../../src/simulator/model/protocols/timed-protocol.ts';
import { TIMED_PROTOCOLS } from '../../../src/simulator/model/protocols/timed-protocols.ts';
import { appliesIn, type Mode, namesWhere } from '../../../src/simulator/model/settings.ts';
import { drawFault, type Fault, findLastChange } from './faults.ts';
import type { Random } from './random.ts';
import { COMPANIONS, EPIDEMIC_VALUES, VALUES } from './settings.ts';

/** The values of flags, by their names in camel case. A list repeats the flag. */
export type Flags = Record<string, string | number | readonly string[] | undefined>;

/** The input of a command. */
export interface Request {
  /** A graph's file, instead of the flag `nodes`. */
  readonly graph?: string;
  readonly flags: Readonly<Flags>;
  readonly faults: readonly Fault[];
}

const TIMED = Object.keys(TIMED_PROTOCOLS);
export const MEMBERSHIPS = TIMED.filter((name) => isMembership(TIMED_PROTOCOLS[name]));
const STACKS = TIMED.filter((name) => !MEMBERSHIPS.includes(name)).flatMap((name) =>
  MEMBERSHIPS.map((membership) => `${name}+${membership}`),
);

/** The declared protocols of each mode. Single protocols are listed twice, to be drawn more often than stacks. */
export const PROTOCOLS: Readonly<Record<Mode, readonly string[]>> = {
  rounds: Object.keys(BUILTIN_PROTOCOLS),
  exchanges: Object.keys(BUILTIN_PROTOCOLS),
  broadcasts: [...TIMED, ...TIMED, ...STACKS],
};

const STARTS_MS = [0, 20, 1500, 6000, 13_000, 40_000, 100_000];
const LATE_START_MS = 2.5 * 3600_000;
/** The settings that decide what a run can show, which are drawn more often. */
const WORKLOAD = ['items', 'itemInterval', 'source', 'duration'];
/** More items than this take too long. */
export const MAX_ITEMS = 4000;

/** Draws a mode, mostly that of broadcasts, which has the most rules. */
export function drawMode({ pick, chance }: Random): Mode {
  return chance(0.6) ? 'broadcasts' : pick(['rounds', 'exchanges']);
}

interface DrawOptions {
  readonly mode?: Mode;
  readonly protocol?: string;
  /** The probability of a fault after hours, among few nodes. */
  readonly lateShare?: number;
  readonly minFaults?: number;
}

/** Draws a request. Some combine settings that Gossip refuses. */
export function drawRequest(random: Random, options: DrawOptions = {}): Request {
  const { pick, chance } = random;
  const { mode = 'broadcasts', lateShare = 0.04, minFaults = 0 } = options;
  const protocol = options.protocol ?? pick(PROTOCOLS[mode]);
  const isLate = chance(lateShare);
  const nodes = pick(isLate ? [2, 3] : [2, 3, 4, 6, 8]);
  const flags: Flags = { nodes, protocol, seed: pick([1, 2, 3, 2 ** 40]) };
  if (mode === 'exchanges') flags.latency = '20ms';
  for (const name of namesWhere((setting) => appliesIn(setting, mode))) {
    // Most broadcasts among so few nodes have no random graph to draw again.
    if (name in EPIDEMIC_VALUES || (name === 'redraw' && mode === 'broadcasts')) continue;
    const values = VALUES[name];
    const isFrequent = WORKLOAD.includes(name) || mode === 'rounds';
    if (typeof values === 'string' || !chance(isFrequent ? 0.25 : 0.1)) continue;
    Object.assign(flags, { [name]: pick(values) }, COMPANIONS[name]);
  }
  if (mode !== 'broadcasts' && findsMean(protocol) && chance(0.6)) flags.aggregate = 'mean';
  if (mode === 'broadcasts' && !TIMED_PROTOCOLS[protocol]?.picks) flags.algorithm = undefined;
  const presets = Object.keys(TIMED_PROTOCOLS[protocol]?.presets ?? {});
  if (chance(0.3)) flags.preset = pick(presets);

  const length = Math.max(minFaults, pick([0, 1, 1, 1, 2, 3]));
  const starts = Array.from({ length }, () => pick(STARTS_MS));
  if (isLate) starts[0] = LATE_START_MS;
  const faults = starts.map((from) => drawFault(random, nodes, from, mode !== 'rounds'));
  if (mode === 'broadcasts' && estimateItems({ flags, faults }) > MAX_ITEMS) flags.items = 30;
  return { flags, faults };
}

/** Draws a request for an epidemic, without the settings that contradict it. */
export function drawEpidemic(random: Random): Request {
  const [protocol, { gamma }] = random.pick(Object.entries(EPIDEMICS));
  const { flags, faults } = drawRequest(random, { mode: 'rounds' });
  const { nodes, seed, source, sources, until, redraw, maxRounds } = flags;
  const model = {
    protocol,
    beta: random.pick(EPIDEMIC_VALUES.beta),
    gamma: gamma === null ? random.pick(EPIDEMIC_VALUES.gamma) : undefined,
  };
  return { flags: { ...model, nodes, seed, source, sources, until, redraw, maxRounds }, faults };
}

/** Returns the time between the items of a request, in milliseconds. */
export function intervalOf({ flags }: Request): number {
  return microseconds(`${flags.itemInterval ?? '3s'}`) / 1000;
}

/** Returns about how many items a request publishes. */
export function estimateItems(request: Request): number {
  const interval = intervalOf(request);
  const duringFaults = interval === 0 ? 0 : findLastChange(request.faults) / interval;
  return Number(request.flags.items ?? 20 + Math.ceil(duringFaults));
}

/** Returns a request with other flags. `undefined` removes one. */
export function withFlags(request: Request, flags: Flags): Request {
  return { ...request, flags: { ...request.flags, ...flags } };
}

export function toArguments({ graph, flags, faults }: Request): string[] {
  const entries = [...Object.entries(flags), ...faults.map(({ kind, value }) => [kind, value])];
  const words = entries.flatMap(([name, values = []]) =>
    [values].flat().flatMap((value) => [toFlag(name), `${value}`]),
  );
  if (graph === undefined) return words;
  return [graph, ...words];
}

/** Reads the flags that a message suggests with a value, as in "use --items 40 --duration 3min". */
export function readFlags(message: string): Flags {
  const matches = message.matchAll(/--([a-z-]+) (?:'([^']+)'|(\d[\w.]*|all\b|source\b))/g);
  return Object.fromEntries(
    matches.map(([, flag, quoted, plain]) => [
      flag.replace(/-(.)/g, (_, letter) => letter.toUpperCase()),
      quoted ?? plain,
    ]),
  );
}
