/** Draws requests whose runs often end badly. Those of `drawRequest` rarely do, because their faults are brief. */
import type { FaultKind } from '../../../src/simulator/model/faults/fault-list.ts';
import { TIMED_PROTOCOLS } from '../../../src/simulator/model/protocols/timed-protocols.ts';
import { drawFaultOf, FAULT_KINDS, type Fault } from './faults.ts';
import type { Random } from './random.ts';
import { type Flags, MEMBERSHIPS, PROTOCOLS, type Request } from './request.ts';

/** Enough runs for a lax limit on a mean to pass. */
export const REPETITIONS = 10;
/** A limit that this many runs meet only if all of them converge. */
export const ALL_CONVERGE = 'converged>=0.7';

const SEEDS = [...Array(1000).keys()];
const LENGTHS_MS = [700, 8000, 50_000, 130_000];
/** Long enough for the sides of a partition to give each other up. */
const SPLIT_LENGTHS_MS = [50_000, 130_000, 300_000];
/** Keeps the end of a run apart from the round times of faults and items, where the order of events is open. */
const OFFSET_MS = 7;

interface ClusterOptions {
  readonly hasItems: boolean;
  /** The kinds from which the first fault is drawn. */
  readonly kinds?: readonly FaultKind[];
}

/** Draws a timed protocol with one fault, or two of different kinds. Its runs may end during a fault, or soon after. */
export function drawCluster(random: Random, options: ClusterOptions): Request {
  const { pick, chance } = random;
  const { hasItems, kinds = FAULT_KINDS } = options;
  const protocol = pick(
    hasItems && chance(0.4) ? PROTOCOLS.broadcasts : [...MEMBERSHIPS, 'swim', 'swim'],
  );
  const nodes = pick([3, 4, 6]);
  const preset = pick([undefined, ...Object.keys(TIMED_PROTOCOLS[protocol]?.presets ?? {})]);
  const flags: Flags = { nodes, protocol, preset, seed: pick(SEEDS), items: 0 };
  flags.latency = pick(['1ms', '50ms']);
  if (protocol === 'swim' && chance(0.4))
    flags.parameter = ['rejoinInterval=0s', 'reconnectInterval=0s'];

  const drawn = new Set([pick(kinds), ...(chance(0.3) ? [pick(FAULT_KINDS)] : [])]);
  const faults = [...drawn].map((kind) => drawLongFault(random, kind, nodes, protocol));
  const { from = 60_000, until = from } = pick(faults);
  const end = pick([from + 500, Math.round((from + until) / 2), until + 2000, until + 70_000]);
  if (chance(0.5)) flags.duration = `${end + OFFSET_MS}ms`;
  if (hasItems) {
    // Publishing goes on through the fault, and mostly leaves the last item time to settle.
    const last = flags.duration ? Math.max(end - 12_000, 0.8 * end) : until + 20_000;
    flags.items = pick([4, 20]);
    flags.itemInterval = `${Math.round(last / flags.items)}ms`;
  }
  return { flags, faults };
}

function drawLongFault(random: Random, kind: FaultKind, nodes: number, protocol: string): Fault {
  const { pick, chance } = random;
  const lengths = kind === 'partition' ? SPLIT_LENGTHS_MS : LENGTHS_MS;
  const fault = drawFaultOf(random, kind, nodes, pick([1500, 10_000, 40_000]), true, lengths);
  let { value } = fault;
  if (kind === 'leave' && chance(0.3)) value += ':grace=5000ms';
  if (fault.isReset && protocol === 'swim' && chance(0.3)) value += ':address=new';
  return { ...fault, value };
}

/** Draws an exchange protocol, in rounds or timed. It mostly computes a mean, which not all of them conserve. */
export function drawExchange(random: Random): Request {
  const { pick, chance } = random;
  const isTimed = chance(0.5);
  const nodes = pick([6, 8, 12]);
  const flags: Flags = {
    nodes,
    protocol: pick(PROTOCOLS.exchanges),
    aggregate: pick(['mean', 'mean', 'mean', 'minimum', 'maximum']),
    start: pick(['random', 'source']),
    latency: isTimed ? '20ms' : undefined,
    seed: pick(SEEDS),
  };
  const kind = pick<FaultKind>(['loss', 'partition', 'pause', isTimed ? 'restart' : 'loss']);
  const fault = drawFaultOf(random, kind, nodes, pick([0, 300]), isTimed, [1000, 8000]);
  return { flags, faults: chance(0.5) ? [fault] : [] };
}
