/** What the engine provides for users' programs, in addition to the plugin API. */

/** The field `programContext` of a node object. All nodes of a run share it. */
export interface ProgramContext {
  /** See `TimeSettings.hasFormerPrograms`. */
  readonly isFormer: boolean;
  /** When the nodes are due to get their topology, in milliseconds since they started. */
  readonly topologyTime: number;
  /** The share of the limits on one step that a program may use, from 0 to 1. */
  readonly limitShare: number;
  /** Adds a warning to the run's measurements, unless they have it already. */
  warn(text: string): void;
}

/** The node object of the event engine. */
export interface WithProgramContext {
  readonly programContext: ProgramContext;
}

/** Checks whether a protocol runs a user's program, on its own or below a broadcast protocol. */
export function isProgram(protocol: object | undefined): boolean {
  return protocol !== undefined && 'runsProgram' in protocol;
}
