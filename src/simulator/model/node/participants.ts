import type { Graph } from '../../../graph/index.ts';
import type { Aggregate, Participant, Protocol } from '../protocols/index.ts';
import type { NodeArrays } from './arrays.ts';

/** Exposes a node's value and protocol state to the protocol, one node at a time. */
export interface Participants {
  /** The participant that is passed to the protocol. The same object is reused for all nodes. */
  readonly current: { -readonly [Field in keyof Participant]: Participant[Field] };
  /** Loads a node's value and state into `current`, for an exchange with the neighbor in `slot`. */
  load(node: number, slot: number): Participant;
  /** Writes the value and state in `current` back to the node. */
  store(node: number, slot: number): void;
  /** Initializes all nodes with their start values. The `start` array must not be modified during the run. */
  begin(start: Float64Array): void;
  /** Resets a node to its start value. */
  restart(node: number): void;
}

/**
 * Creates a `Participant`, the object through which a protocol reads and writes a node's state. The same object can be
 * reused for every node.
 */
export function createParticipant(
  aggregate: Aggregate,
  { numbers }: Protocol,
  isInitiator: boolean,
): Participants['current'] {
  return {
    aggregate,
    value: 0,
    kept: new Float64Array(numbers.node),
    keptForNeighbor: new Float64Array(numbers.neighbor),
    isInitiator,
    said: new Float64Array(numbers.message),
    exchanges: 0,
  };
}

/** Creates the participants for the nodes of a graph. */
export function createParticipants(
  { nodeCount, offsets }: Graph,
  aggregate: Aggregate,
  protocol: Protocol,
  { values, kept, keptForNeighbors }: NodeArrays,
): Participants {
  const { numbers, begin } = protocol;
  let start: Float64Array = values;
  const keeps = numbers.node + numbers.neighbor > 0;
  const current = createParticipant(aggregate, protocol, true);

  function load(node: number, slot: number): Participant {
    current.value = values[node];
    if (!keeps) return current;
    for (let i = 0; i < numbers.node; i++) current.kept[i] = kept[node * numbers.node + i];
    for (let i = 0; i < numbers.neighbor; i++) {
      current.keptForNeighbor[i] = keptForNeighbors[slot * numbers.neighbor + i];
    }
    return current;
  }

  function store(node: number, slot: number): void {
    values[node] = current.value;
    if (!keeps) return;
    for (let i = 0; i < numbers.node; i++) kept[node * numbers.node + i] = current.kept[i];
    for (let i = 0; i < numbers.neighbor; i++) {
      keptForNeighbors[slot * numbers.neighbor + i] = current.keptForNeighbor[i];
    }
  }

  /** Calls the protocol's `begin` hook for a node whose state has been zeroed. */
  function beginAt(node: number): void {
    if (begin === undefined) return;
    begin(load(node, offsets[node]));
    store(node, offsets[node]);
  }

  return {
    current,
    load,
    store,
    restart(node) {
      values[node] = start[node];
      kept.fill(0, node * numbers.node, (node + 1) * numbers.node);
      keptForNeighbors.fill(
        0,
        offsets[node] * numbers.neighbor,
        offsets[node + 1] * numbers.neighbor,
      );
      beginAt(node);
    },
    begin(startValues) {
      start = startValues;
      values.set(start);
      kept.fill(0);
      keptForNeighbors.fill(0);
      if (keeps) for (let node = 0; node < nodeCount; node++) beginAt(node);
    },
  };
}
