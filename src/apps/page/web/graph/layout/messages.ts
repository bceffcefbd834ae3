/** A graph to lay out, as the ends of its edges. */
export interface LayoutRequest {
  readonly nodes: number;
  readonly sources: Uint32Array;
  readonly targets: Uint32Array;
}

/** The positions of all nodes: x to the right, y down, in any unit. */
export interface LayoutStep {
  readonly x: Float64Array;
  readonly y: Float64Array;
  /** Whether these are the final positions. */
  readonly isOver: boolean;
}
