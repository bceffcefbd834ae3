import type { Graph } from '../../graph/index.ts';
import type { Aggregate, Participant, Protocol } from '../protocols/index.ts';
import type { NodeArrays } from './arrays.ts';

/** Shows a protocol the value of a node, and the numbers that the node keeps for it. */
export interface Participants {
  /** The participant that a protocol sees; the same object for all nodes. */
  readonly current: { -readonly [Field in keyof Participant]: Participant[Field] };
  /** Fills `current` with the numbers of a node, for an exchange with the neighbor in `slot`. */
  load(node: number, slot: number): Participant;
  /** Stores the numbers of `current`. */
  store(node: number, slot: number): void;
  /** Gives all nodes their start values, which must not change during the run. */
  begin(start: Float64Array): void;
  /** Gives a node its start value again. */
  restart(node: number): void;
}

/** Creates the object by which a protocol sees one node after another. */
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

  /** Lets the protocol begin at a node whose numbers are 0. */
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
