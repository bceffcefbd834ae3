import type { JsonValue } from '@bufbuild/protobuf';
import type { DescribedSample } from '../../../../analysis/compare/message.ts';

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
  readonly maxRounds: number;
  /** See `setupText`. */
  readonly setup: string;
}

/** One execution on one graph, for comparisons. */
export interface ExportedContestant {
  /** Compared, without the fields that depend on other contestants. */
  readonly alone: JsonValue;
  /** Further input for comparisons. The runs are in the simulation. */
  readonly sample: DescribedSample;
}
