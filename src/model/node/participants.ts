import type { Graph } from '../../graph/index.ts';
import type { Aggregate, Participant, Protocol } from '../protocols/index.ts';

/** The values of all nodes, and the numbers that they keep for a protocol. */
export interface Participants {
  readonly values: Float64Array;
  /** The participant that a protocol sees; the same object for all nodes. */
  readonly current: { -readonly [Field in keyof Participant]: Participant[Field] };
  /** Fills `current` with the numbers of a node, for an exchange with the neighbor in `slot`. */
  load(node: number, slot: number): Participant;
  /** Stores the numbers of `current`. */
  store(node: number, slot: number): void;
  /** Gives all nodes their start values. */
  begin(start: Float64Array): void;
  /** Gives a node its start value again. */
  restart(node: number): void;
}

/** Creates the participants for the nodes of a graph. */
export function createParticipants(
  { nodeCount, neighbors, offsets }: Graph,
  aggregate: Aggregate,
  { numbers, begin }: Protocol,
): Participants {
  const start = new Float64Array(nodeCount);
  const values = new Float64Array(nodeCount);
  const kept = new Float64Array(nodeCount * numbers.node);
  const keptForNeighbors = new Float64Array(neighbors.length * numbers.neighbor);
  const keeps = numbers.node + numbers.neighbor > 0;
  const current = {
    aggregate,
    value: 0,
    kept: new Float64Array(numbers.node),
    keptForNeighbor: new Float64Array(numbers.neighbor),
    isInitiator: true,
    said: new Float64Array(0) as Float64Array,
    exchanges: 0,
  };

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

  function restart(node: number): void {
    values[node] = start[node];
    kept.fill(0, node * numbers.node, (node + 1) * numbers.node);
    keptForNeighbors.fill(
      0,
      offsets[node] * numbers.neighbor,
      offsets[node + 1] * numbers.neighbor,
    );
    if (begin === undefined) return;
    begin(load(node, offsets[node]));
    store(node, offsets[node]);
  }

  return {
    values,
    current,
    load,
    store,
    restart,
    begin(startValues) {
      start.set(startValues);
      values.set(start);
      if (keeps) for (let node = 0; node < nodeCount; node++) restart(node);
    },
  };
}
