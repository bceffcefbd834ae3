import { create } from '@bufbuild/protobuf';
import { useMemo } from 'preact/hooks';
import { capitalized } from '../../../../../analysis/answer/format.ts';
import { RecordingSchema } from '../../../../../base/gen/gossip/v1/recording_pb.ts';
import { microseconds } from '../../../../../base/schema/units.ts';
import type { RecordingFields } from '../../../replay/time/recorder.ts';
import { useSeen } from '../../use-element.ts';
import { useWork } from '../../work/use-work.ts';
import { TimedFigure } from '../time/figure.tsx';
import type { TimedRequest } from './run-timed.ts';
import type { SideResults } from './use-answer.ts';

/** How long the animation continues after all nodes know of a crash, in milliseconds. */
const AFTER_CRASH_MS = 3000;

/**
 * Animates the first run of one or two compared simulations (sides). The recordings for the animation are requested
 * only after every side has finished a run, so that computing them does not delay the answer.
 */
export function FirstRun({
  start,
  results,
}: {
  start: () => Worker;
  results: readonly SideResults[];
}) {
  const requests = results.every(({ runs }) => runs.length > 0)
    ? createRecordingRequests(results)
    : [];
  const all = useWork<RecordingFields>(start, requests);
  const problem = all.find((work) => work.problem !== undefined)?.problem;
  const recordings = useMemo(
    () => all.map(({ found }) => found && create(RecordingSchema, found)),
    [all[0]?.found, all[1]?.found],
  );
  const sides = recordings.flatMap((recording, at) =>
    recording ? { label: capitalized(results[at].label), recording } : [],
  );
  // Restart the animation when it first scrolls into view. A long answer can push the animation off the screen, where
  // it could end before the user sees it.
  const [isSeen, box] = useSeen();
  return (
    <div class="first-run" ref={box}>
      {problem !== undefined ? (
        <p class="wrong">The run cannot be shown: {problem}</p>
      ) : sides.length < results.length ? (
        <p class="quiet">Recording…</p>
      ) : (
        <TimedFigure key={JSON.stringify(requests)} sides={sides} subject={isSeen} />
      )}
    </div>
  );
}

/**
 * Returns a recording request for each side. A run with a crash continues long after all nodes have detected the crash.
 * The recording omits that uneventful tail, so that the interesting part can be played back more slowly.
 */
function createRecordingRequests(results: readonly SideResults[]): TimedRequest[] {
  const ends = results.map(({ options, runs: [{ all_dead_ms, duration_ms }] }) =>
    typeof all_dead_ms === 'number'
      ? microseconds(options.faults!.crash!.at!) / 1000 + all_dead_ms + AFTER_CRASH_MS
      : duration_ms!,
  );
  const end = Math.ceil(Math.max(...ends));
  return results.map(({ options, runs: [{ duration_ms }] }) => ({
    options: end < duration_ms! ? { ...options, duration: `${end}ms` } : options,
    isRecorded: true,
  }));
}
