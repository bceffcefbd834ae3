import type { BehaviorOrigin, HostConfiguration, LearningOrigin } from '../../model/index.ts';
import {
  AGGREGATE_CODES,
  faultsMessage,
  MEMORY_CODES,
  SCHEDULE_CODES,
} from '../host/converters/index.ts';

/**
 * Returns the part of a Configure request that is the same for all hosts. The nodes of each host and the addresses of
 * its peers are added later.
 *
 * @param secret the token that hosts send each other
 */
export function configureRequest(configuration: HostConfiguration, epoch: number, secret: string) {
  const { graph, graphWords, seed, weights, memory, priorPartnerFactor } = configuration;
  const { aggregate, schedule, rates, behavior, faults } = configuration;
  const degrees = Array.from(
    { length: graph.nodeCount },
    (_, node) => graph.offsets[node + 1] - graph.offsets[node],
  );
  return {
    epoch: BigInt(epoch),
    token: secret,
    graph: { degrees, neighbors: Array.from(graph.neighbors) },
    graphWords: [...graphWords],
    names: graph.numbers === null ? [] : Array.from(graph.numbers, String),
    seed: BigInt(seed),
    weights: weights === null ? [] : Array.from(weights),
    memory: MEMORY_CODES[memory],
    priorPartnerFactor,
    aggregate: AGGREGATE_CODES[aggregate],
    schedule: SCHEDULE_CODES[schedule],
    rates: rates === undefined ? [] : Array.from(rates),
    ...(behavior !== undefined && { behavior: behaviorRequest(behavior.origin) }),
    ...(faults !== undefined && { faults: faultsMessage(faults) }),
  };
}

function behaviorRequest({ protocol, fanOut, interest, learning }: BehaviorOrigin) {
  return {
    protocol: protocol.name,
    protocolSha256: protocol.sha256 ?? '',
    fanOut,
    ...(interest !== null && {
      interest: {
        blind: interest.after === 'blind',
        coin: interest.by === 'coin',
        k: interest.k,
      },
    }),
    ...(learning !== undefined && { learning: learningRequest(learning) }),
  };
}

function learningRequest(learning: LearningOrigin) {
  const { strategy, parameters, measures, attributes, numbers } = learning;
  const listed = (arrays: Readonly<Record<string, Float64Array>>) =>
    Object.fromEntries(
      Object.entries(arrays).map(([name, array]) => [name, { values: Array.from(array) }]),
    );
  return {
    strategy: strategy.name,
    strategySha256: strategy.sha256 ?? '',
    parameters: Object.fromEntries(
      Object.entries(parameters).map(([name, value]) => [name, { value: parameterValue(value) }]),
    ),
    measures: listed(measures),
    attributes: listed(attributes),
    numbers: numbers === null ? [] : Array.from(numbers),
  };
}

function parameterValue(value: number | string) {
  return typeof value === 'number'
    ? { case: 'number' as const, value }
    : { case: 'word' as const, value };
}
