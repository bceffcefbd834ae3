import { create } from '@bufbuild/protobuf';
import {
  type HistoryBeginning,
  HistoryBeginningSchema,
  type HistoryPart,
  HistoryPartSchema,
  type Round,
  RoundSchema,
  type RunEnding,
  type RunPlace,
} from '../../../base/gen/gossip/v1/simulation_pb.ts';
import { mix } from '../../../base/random/index.ts';
import { AGGREGATE_CODES } from '../../../hosts/converters/enums.ts';
import {
  type Aggregate as AggregateName,
  computeProgress,
  createFaults,
  type FaultsConfiguration,
  finalValue,
  spread,
} from '../../../simulator/model/index.ts';
import { countBytes, createSet, listAffected } from './affected.ts';
import { createCodeScale, type ValueCodes } from './scale.ts';

/** The run to encode. */
export interface EncodedRun {
  readonly place?: RunPlace;
  readonly aggregate: AggregateName;
  /** The tolerance for the aggregate `mean`, as in HostConfiguration. */
  readonly tolerance: number;
  /** The start values of the run. They are required even if the first rounds of the run are not encoded. */
  readonly start: Float64Array;
  /** The last round. Absent if the run is still in progress. */
  readonly lastRound?: number;
  /**
   * Whether to encode exact values for the aggregate `mean` instead of quantizing them. Other aggregates are always
   * exact.
   */
  readonly exact?: boolean;
  /**
   * The configuration from which the encoder recomputes the run's simulated faults. If it is absent, the encoded rounds
   * do not list the nodes that faults affected.
   */
  readonly simulation?: FaultsConfiguration;
}

/** Encodes the rounds of one run as HistoryPart messages. */
export interface HistoryEncoder {
  /**
   * Adds the values of all nodes after a round. Rounds must be added in ascending order, but may be skipped. Returns a
   * part once enough data has accumulated, and null otherwise. For the minimum and maximum aggregates, throws
   * GossipError `input` if a value is not one of the start values.
   *
   * @param stopped 1 for each node that has stopped spreading the rumor, if that is known
   * @param ending why the run ends after this round, if it has not converged
   */
  add(
    round: number,
    values: Float64Array,
    stopped?: Uint8Array,
    ending?: RunEnding,
  ): HistoryPart | null;
  /** Returns a part with the remaining rounds; null if there are none. */
  flush(): HistoryPart | null;
}

/**
 * Approximate size of a HistoryPart message, in bytes. A part contains at least one round. The space for each changed
 * node depends on how its value is encoded: 2 bytes for a quantized step, 3 to 5 bytes for an index into the table of
 * distinct values (levels), and 9 bytes for an exact value. The first part also contains that table, at 8 bytes per
 * level.
 */
const PART_BYTES = 65_536;

/** Creates the encoder of a run. */
export function createHistoryEncoder(run: EncodedRun): HistoryEncoder {
  const { aggregate, tolerance, start } = run;
  const nodes = start.length;
  let beginning: HistoryBeginning | null = createBeginning(run);
  const scale = createCodeScale(beginning);
  const countDistinct =
    scale.kind === 'levels' ? distinctCodes(beginning.levels.length) : distinctNumbers(nodes);
  const { final } = beginning;
  const ends = { values: start, final, allowed: tolerance * spread(start) };
  /** The most recently written code of each node. */
  const codes: ValueCodes = scale.codes(nodes);
  const last = new Float64Array(nodes);
  const faults = run.simulation && createFaults(run.simulation);
  faults?.begin(run.place?.run ?? 1);
  // In a running cluster, the faults of round 1 have been there before the start values appear.
  const firstFaultyRound = run.simulation?.runningFor ? 0 : 1;
  let isFirst = true;
  let rounds: Round[] = [];
  let bytes = 8 * beginning.levels.length;

  function write(
    round: number,
    values: Float64Array,
    stopped?: Uint8Array,
    ending?: RunEnding,
  ): void {
    const changed: number[] = [];
    const written: number[] = [];
    let before = 0;
    for (let node = 0; node < nodes; node++) {
      if (values[node] === last[node] && !isFirst) continue;
      last[node] = values[node];
      const code = scale.codeOf(values[node]);
      if (code === codes[node] && !isFirst) continue;
      codes[node] = code;
      changed.push(node - before);
      written.push(code);
      before = node;
    }
    isFirst = false;
    const message = create(RoundSchema, {
      round,
      changed,
      holding: computeProgress(aggregate, values, ends).holding,
      distinct: countDistinct(scale.kind === 'levels' ? codes : values),
      spread: spread(values),
      affected:
        faults && round >= firstFaultyRound
          ? listAffected(faults.ofRound(round), nodes)
          : undefined,
      stopped: stopped && createSet((node) => stopped[node] === 1, nodes),
      ending,
    });
    if (scale.kind === 'steps') message.steps = Uint8Array.from(written);
    else message[scale.kind] = written;
    rounds.push(message);
    bytes += 32 + changed.length * BYTES_PER_CHANGE[scale.kind] + countBytes(message.affected);
    bytes += message.stopped?.length ?? 0;
  }

  function flush(): HistoryPart | null {
    if (rounds.length === 0) return null;
    const part = create(HistoryPartSchema, { rounds, beginning: beginning ?? undefined });
    beginning = null;
    rounds = [];
    bytes = 0;
    return part;
  }

  return {
    add(round, values, stopped, ending) {
      write(round, values, stopped, ending);
      return bytes >= PART_BYTES ? flush() : null;
    },
    flush,
  };
}

/** Approximate encoded size of one change, including its node index, in bytes. */
const BYTES_PER_CHANGE = { levels: 3, steps: 2, values: 9 };

function createBeginning(run: EncodedRun): HistoryBeginning {
  const { place, aggregate, start, lastRound, exact = false } = run;
  const isMean = aggregate === 'mean';
  return create(HistoryBeginningSchema, {
    place,
    nodes: start.length,
    aggregate: AGGREGATE_CODES[aggregate],
    levels: isMean ? [] : [...new Set(Float64Array.from(start).sort())],
    least: finalValue('minimum', start),
    greatest: finalValue('maximum', start),
    final: finalValue(aggregate, start),
    lastRound,
    exact: isMean && exact,
  });
}

/** Counts the distinct values. */
type CountDistinct = (values: ArrayLike<number>) => number;

/**
 * Creates a function that counts the distinct codes in an array. All codes must be less than `range`. The function
 * needs only one lookup per node in a small table.
 */
function distinctCodes(range: number): CountDistinct {
  const seen = new Uint32Array(range);
  let generation = 0;
  return (codes) => {
    generation++;
    let distinct = 0;
    for (let node = 0; node < codes.length; node++) {
      if (seen[codes[node]] === generation) continue;
      seen[codes[node]] = generation;
      distinct++;
    }
    return distinct;
  };
}

/**
 * Creates a function that counts the distinct values among at most `count` arbitrary numbers. Unlike a new Set for each
 * round, it allocates no memory. It uses an open-addressing hash table that is at most half full and is never cleared:
 * entries that earlier calls wrote count as free.
 */
function distinctNumbers(count: number): CountDistinct {
  const slotCount = 2 ** Math.ceil(Math.log2(Math.max(1, 2 * count)));
  const slotValues = new Float64Array(slotCount);
  const generations = new Uint32Array(slotCount);
  const number = new Float64Array(1);
  const words = new Uint32Array(number.buffer);
  let generation = 0;
  return (values) => {
    generation++;
    let distinct = 0;
    for (let node = 0; node < values.length; node++) {
      // Adding 0 turns -0 into 0.
      number[0] = values[node] + 0;
      let place = mix(words[0] ^ mix(words[1])) & (slotCount - 1);
      while (generations[place] === generation && slotValues[place] !== number[0])
        place = (place + 1) & (slotCount - 1);
      if (generations[place] === generation) continue;
      generations[place] = generation;
      slotValues[place] = number[0];
      distinct++;
    }
    return distinct;
  };
}
