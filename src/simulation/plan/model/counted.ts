import { BUILTIN_PROTOCOLS, type Protocol } from '../../../model/protocols/index.ts';
import type { SimulationSpec } from '../simulation.ts';

/** Which numbers a run has that others lack. */
export interface CountedNumbers {
  /** Messages, if nodes do more than the plain exchange. */
  readonly messages: boolean;
  /** How far a rumor has spread, if nodes can lose interest in it. */
  readonly rumor: boolean;
  /** Continuous times, if nodes have clocks and the aggregate is not a mean. */
  readonly times: boolean;
  /** Lost messages, with simulated faults. */
  readonly faults: boolean;
  /** The share of the nodes that hold the final value at the end, if runs can converge without all of them. */
  readonly reached: boolean;
  /** What became of the sum of all values, with faults and a protocol that keeps it. */
  readonly sums: boolean;
}

/** Returns which further numbers the runs of a simulation have. */
export function countedNumbers(
  spec: Pick<
    SimulationSpec,
    'protocol' | 'fanOut' | 'interest' | 'schedule' | 'aggregate' | 'faults' | 'until'
  >,
): CountedNumbers {
  const { protocol = 'push-pull', fanOut, interest, schedule, aggregate } = spec;
  const faults = spec.faults !== undefined;
  const builtIn: Readonly<Record<string, Protocol>> = BUILTIN_PROTOCOLS;
  return {
    messages:
      spec.protocol !== undefined || fanOut !== undefined || interest !== undefined || faults,
    rumor: interest !== undefined,
    times: schedule === 'asynchronous' && aggregate !== 'mean',
    faults,
    reached: faults || (spec.until?.coverage ?? spec.until?.fixed) !== undefined,
    sums: faults && aggregate === 'mean' && builtIn[protocol]?.sum !== undefined,
  };
}

/** Checks whether nodes find the mean with this protocol, and not just a value near it. Custom protocols count as such. */
export function findsMean(protocol = 'push-pull'): boolean {
  const builtIn: Readonly<Record<string, Protocol>> = BUILTIN_PROTOCOLS;
  return !Object.hasOwn(builtIn, protocol) || builtIn[protocol].keepsMean === true;
}
