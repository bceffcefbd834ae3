import type { JsonValue } from '@bufbuild/protobuf';
import type { Sample } from '../../../../analysis/compare/output/message.ts';
import type { TimedKind } from '../../../../simulator/record/timed-outcomes.ts';

/**
 * The JSON data embedded in an exported page: SimulationService responses in protobuf's JSON format, and the input
 * needed to replay the runs.
 */
export interface Exported {
  readonly format: 1;
  /** A `GetServerResponse` message. */
  readonly server: JsonValue;
  readonly graphs: readonly ExportedGraph[];
  readonly simulations: readonly ExportedSimulation[];
  readonly contestants: readonly ExportedCandidate[];
  /** The newest first. */
  readonly searches: readonly ExportedSearch[];
}

/** A finished search, all of whose finalists the page has. */
export interface ExportedSearch {
  /** A `Search` message. */
  readonly search: JsonValue;
  /** A `GetSearchAnswerResponse` message. */
  readonly answer: JsonValue;
  /** The file that its commands name, or an empty text. */
  readonly yaml: string;
}

/** A graph. Several simulations can share it. */
export interface ExportedGraph {
  /** A `GraphPicture` message. Its edges are also used to replay runs. */
  readonly picture: JsonValue;
  /**
   * Per-node measures, keyed by the measure names that the RPC GetMeasure accepts. Each entry is either an array with
   * one value per node, or a message that explains why the measure is missing.
   */
  readonly measures: Readonly<Record<string, readonly number[] | string>>;
  /** A `MeasureGraphResponse` message with all measures. */
  readonly whole: JsonValue;
}

export interface ExportedSimulation {
  readonly folder: string;
  /** A `GetSimulationResponse` message. */
  readonly told: JsonValue;
  /** A `Run` message for each finished run. */
  readonly runs: readonly JsonValue[];
  readonly plays: readonly ExportedExecution[];
  /** For a timed simulation, a `GetTimedSimulationResponse` message. */
  readonly timed?: JsonValue;
  /** For a timed simulation, what its outcomes depend on, and the names of its regions. */
  readonly timedKind?: TimedKind;
  readonly regions?: readonly string[];
}

/** The input for replaying the runs of one execution on one graph. */
export interface ExportedExecution {
  readonly graph: string;
  readonly execution: number;
  /** The index of the execution's graph in `graphs`. Absent if the runs cannot be replayed. */
  readonly on?: number;
  readonly maxRounds: number;
  /** The run setup, serialized by `serializeSetup`, or why the runs of a timed simulation cannot be replayed. */
  readonly setup: string | { readonly problem: string };
}

/** A candidate for comparisons: one execution on one graph. */
export interface ExportedCandidate {
  /** A `Compared` message, without the fields that depend on the other candidates. */
  readonly alone: JsonValue;
  readonly sample: Sample;
}
