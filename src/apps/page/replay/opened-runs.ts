import { create } from '@bufbuild/protobuf';
import { Code, ConnectError } from '@connectrpc/connect';
import { type RunPlace, RunPlaceSchema } from '../../../base/gen/gossip/v1/simulation_pb.ts';
import { createCache } from '../../../base/runtime/cache.ts';
import type { OpenedRun, OpenRun } from './opened-run.ts';

/** Maximum number of runs that stay open, the most recent ones: users switch between a few. */
const MOST = 8;

/** A cache of open runs. */
export interface OpenedRuns {
  /** @throws ConnectError InvalidArgument if the place is missing, and any error of `open` */
  at(place: RunPlace | undefined): Promise<OpenedRun>;
}

/** Creates an empty cache. */
export function createOpenedRuns(open: OpenRun): OpenedRuns {
  const opened = createCache<OpenedRun>({ most: MOST, weigh: () => 1 });
  return {
    at(place) {
      const whole = wholePlace(place);
      const { folder, graph, execution, run } = whole;
      return opened.get(JSON.stringify([folder, graph, execution, run]), () => open(whole));
    },
  };
}

/**
 * Returns the place with its defaults filled in.
 *
 * @throws ConnectError InvalidArgument if it is missing
 */
export function wholePlace(place: RunPlace | undefined): RunPlace {
  if (place === undefined) {
    throw new ConnectError('place is missing: name a run', Code.InvalidArgument);
  }
  const { folder, graph, execution, run } = place;
  return create(RunPlaceSchema, {
    folder,
    graph,
    execution: execution || 1,
    run: run || 1,
  });
}
