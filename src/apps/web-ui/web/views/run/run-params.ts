/** The parameters in the URL of the run view. */
export interface RunParams {
  /** The simulation's folder. */
  readonly folder: string;
  /** The name of the graph. An empty string selects the simulation's first graph. */
  readonly graph: string;
  /** The execution and the run are both numbered from 1. */
  readonly execution: number;
  readonly run: number;
  readonly position: Position;
  /** The index of the selected node, or null if no node is selected. */
  readonly node: number | null;
}

/** A moment of a run. */
export interface Position {
  /** If `exchange` is null, the number of completed rounds. Otherwise, the number of the round in progress. */
  readonly round: number;
  /** The number of completed exchanges (at least 1) in the round in progress, or null if the round is complete. */
  readonly exchange: number | null;
}

/** Parses the URL parameters of the run view. Invalid values are treated as absent. */
export function parseRunParams(params: URLSearchParams): RunParams {
  const round = parseInteger(params.get('round'), 0) ?? 0;
  const exchange = round === 0 ? null : parseInteger(params.get('exchange'), 1);
  return {
    folder: params.get('simulation') ?? '',
    graph: params.get('graph') ?? '',
    execution: parseInteger(params.get('execution'), 1) ?? 1,
    run: parseInteger(params.get('run'), 1) ?? 1,
    position: { round, exchange },
    node: parseInteger(params.get('node'), 0),
  };
}

/** Converts a position to the URL parameters to pass to `linkWith`. A null value removes the parameter. */
export function positionChanges({ round, exchange }: Position): Record<string, string | null> {
  return {
    round: round === 0 ? null : `${round}`,
    exchange: exchange === null ? null : `${exchange}`,
  };
}

/** Parses a 32-bit unsigned integer of at least `min`. Returns null if the text is missing or invalid. */
function parseInteger(text: string | null, min: number): number | null {
  if (text === null || !/^\d{1,10}$/.test(text)) return null;
  const value = Number(text);
  return value >= min && value < 2 ** 32 ? value : null;
}
