import type { Graph } from '../../graph/index.ts';
import type { HostConfiguration } from '../model/configuration.ts';
import type { Interest } from '../model/node/interest.ts';
import { PLAIN } from '../model/node/settings.ts';
import { BUILTIN_PROTOCOLS } from '../model/protocols/index.ts';
import { createHost, type Host } from './host.ts';

/** For tests: a host for averaging with the schedule random, unless the configuration says otherwise. */
export async function hostOf(
  configuration: Partial<HostConfiguration> & { graph: Graph },
): Promise<Host> {
  const host = createHost();
  await host.configure({
    graphWords: [1],
    seed: 2005,
    aggregate: 'mean',
    schedule: 'random',
    start: { kind: 'random' },
    redraw: 'run',
    tolerance: 0,
    weights: null,
    memory: 'none',
    priorPartnerFactor: 0.5,
    ...configuration,
  });
  return host;
}

/** For tests: a configuration in which one random node knows a rumor. */
export const RUMOR = {
  aggregate: 'minimum',
  start: { kind: 'source', source: 'random' },
} as const;

/** For tests: the behavior of nodes with a built-in protocol. */
export function behaviorWith(
  name: keyof typeof BUILTIN_PROTOCOLS,
  interest: Interest | null = null,
) {
  const protocol = { name, file: null, sha256: null };
  return {
    ...PLAIN,
    origin: { ...PLAIN.origin, protocol, interest },
    protocol: BUILTIN_PROTOCOLS[name],
    interest,
  };
}

/** For tests: returns the mean of some numbers. */
export function mean(values: ArrayLike<number>): number {
  let sum = 0;
  for (let i = 0; i < values.length; i++) sum += values[i];
  return sum / values.length;
}

/** For tests: returns the sum of squared distances from the mean. */
export function squares(values: ArrayLike<number>): number {
  const center = mean(values);
  let sum = 0;
  for (let i = 0; i < values.length; i++) sum += (values[i] - center) ** 2;
  return sum;
}

/** For tests: returns the standard error of the mean of independent numbers. */
export function standardError(values: ArrayLike<number>): number {
  return Math.sqrt(squares(values) / (values.length - 1) / values.length);
}

/** For tests: returns the number of runs to measure. GOSSIP_RUNS=full selects the large number, which `.ci/run long-theory` uses. */
export function runsOf(few: number, full: number): number {
  return process.env.GOSSIP_RUNS === 'full' ? full : few;
}
