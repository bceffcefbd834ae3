import { Aggregate } from '../../../../base/gen/gossip/v1/host_pb.ts';

/** Returns whether the values of a run are a rumor: a node has the final value or the only other one. */
export function isRumor(run: {
  readonly aggregate: Aggregate;
  /** The start values, each once. */
  readonly levels: readonly number[];
}): boolean {
  return run.aggregate !== Aggregate.MEAN && run.levels.length === 2;
}
