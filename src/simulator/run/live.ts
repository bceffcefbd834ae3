/** Stores and loads the trace of a live run. The run's outcomes and its prediction are derived from this trace. */
import {
  GossipError,
  inputError,
  msg,
  withErrorPlace,
  withPlace,
} from '../../base/errors/index.ts';
import type { Storage } from '../../storage/storage.ts';
import type { LiveMeasurements } from '../engine/live/judge.ts';
import { createFactList, type FactList, type TraceHead } from '../engine/live/trace.ts';
import type { HostConfiguration } from '../model/index.ts';
import { readTraceFile, traceFile } from '../record/trace-file.ts';
import { type RunPlace, traceKey } from '../results/layout.ts';

/**
 * Stores a live run's trace, and returns the measurements for the run's row.
 *
 * The run may already have a stored trace. That happens if an earlier runner was killed before it wrote the row, or if
 * another runner is executing the same run. The existing trace is then kept, and the returned measurements are computed
 * from it.
 */
export async function storeTrace(
  storage: Storage,
  place: RunPlace,
  configuration: HostConfiguration,
  result: LiveMeasurements,
): Promise<LiveMeasurements> {
  const options = { ifAbsent: true, contentType: 'application/gzip' };
  const isNew = await storage.put(traceKey(place), traceFile(result.trace, place), options);
  if (isNew) return result;
  return evaluateStoredTrace(storage, place, configuration).catch((cause) => {
    if (!(cause instanceof GossipError) || cause.code !== 'input') throw cause;
    throw inputError(
      msg`${withPlace(cause)}; remove the file, so that the live run is executed again`,
      {
        cause,
      },
    );
  });
}

/**
 * Computes the outcomes of a run from its stored trace.
 *
 * @throws GossipError `input` if the trace is missing or invalid
 */
export async function evaluateStoredTrace(
  storage: Storage,
  place: RunPlace,
  configuration: HostConfiguration,
): Promise<LiveMeasurements> {
  const facts = createFactList();
  const head = await openTrace(storage, place, configuration.graph.nodeCount, facts);
  const trace = { ...head, facts: facts.take() };
  const { judgeTrace } = await import('../engine/live/judge.ts');
  return withErrorPlace(traceLocation(storage, place), () =>
    judgeTrace(configuration, place.run, trace),
  );
}

/**
 * Validates the stored trace of a run with `nodeCount` nodes, and returns its hosts' measurements.
 *
 * @param facts a list to which the trace's events are added
 * @throws GossipError `input` if the trace is missing, is invalid, or belongs to another run
 */
export async function openTrace(
  storage: Storage,
  place: RunPlace,
  nodeCount: number,
  facts?: FactList,
): Promise<TraceHead> {
  const name = traceLocation(storage, place);
  const bytes = await storage.get(traceKey(place));
  if (bytes === null)
    throw inputError(
      `${name} is missing, and a live run cannot be reproduced from its seed: restore the file`,
    );
  const trace = await readTraceFile(bytes, name, place, facts);
  if (trace.hosts.at(-1)!.end === nodeCount) return trace;
  throw inputError(`${name} is not a trace of ${nodeCount} nodes`);
}

function traceLocation(storage: Storage, place: RunPlace): string {
  return `${storage.describe()}/${traceKey(place)}`;
}
