import type { JsonValue } from '@bufbuild/protobuf';
import type { DescribedSample } from '../../../../analysis/compare/message.ts';
import type {
  Aggregate,
  BehaviorOrigin,
  MemoryKind,
  Schedule,
  Start,
  Until,
} from '../../../../model/index.ts';

/**
 * The data of an exported page, as JSON: responses of SimulationService in the JSON format of protobuf, and the input
 * needed to play the runs again.
 */
export interface Exported {
  readonly format: 1;
  /** GetServerResponse. */
  readonly server: JsonValue;
  readonly graphs: readonly ExportedGraph[];
  readonly simulations: readonly ExportedSimulation[];
  readonly contestants: readonly ExportedContestant[];
}

/** A graph, which simulations share. */
export interface ExportedGraph {
  /** GraphPicture. Runs are played on its edges. */
  readonly picture: JsonValue;
  /** The hash of the graph as words, an input of all random draws. */
  readonly words: readonly number[];
  /** By the names of GetMeasure: one value per node, or the reason why the measure is missing. */
  readonly measures: Readonly<Record<string, readonly number[] | string>>;
  /** MeasureGraphResponse, with all measures. */
  readonly whole: JsonValue;
}

export interface ExportedSimulation {
  readonly folder: string;
  /** GetSimulationResponse. */
  readonly told: JsonValue;
  /** A Run for each finished run. */
  readonly runs: readonly JsonValue[];
  readonly plays: readonly ExportedPlay[];
}

/** The input for playing the runs of one execution on one graph. */
export interface ExportedPlay {
  readonly graph: string;
  readonly execution: number;
  /** The index of its graph in `graphs`. */
  readonly on: number;
  readonly seed: number;
  /** One weight per neighbor, in the order of the nodes; null: all are 1. */
  readonly weights: readonly number[] | null;
  readonly memory: MemoryKind;
  readonly priorPartnerFactor: number;
  readonly aggregate: Aggregate;
  readonly schedule: Schedule;
  readonly start: ExportedStart;
  readonly redraw: 'graph' | 'run';
  readonly tolerance: number;
  /** The mean number of turns per round of each node; absent: all 1. */
  readonly rates?: readonly number[];
  /** What nodes do beyond the plain exchange, with built-in code; absent: nothing. */
  readonly behavior?: BehaviorOrigin;
  readonly maxRounds: number;
  /** FaultSettings as JSON, in which Infinity is a text; absent: none. */
  readonly faults?: string;
  /** When a run ends; absent: when all nodes that are up agree. */
  readonly until?: Until;
}

/** The start values. If they are the numbers of the nodes, they are listed as values. */
export type ExportedStart =
  | Exclude<Start, { kind: 'values' | 'numbers' }>
  | { readonly kind: 'values'; readonly values: readonly number[] };

/** One execution on one graph, for comparisons. */
export interface ExportedContestant {
  /** Compared, without the fields that depend on other contestants. */
  readonly alone: JsonValue;
  /** Further input for comparisons. The runs are in the simulation. */
  readonly sample: DescribedSample;
}
