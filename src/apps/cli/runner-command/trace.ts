import type { ProgressTracker } from '../../../kubernetes/runner-pod/progress.ts';
import type { Tracing } from '../../../server/telemetry/tracing.ts';
import type { Storage } from '../../../storage/index.ts';

export interface RunnerTrace {
  /** Wraps the progress tracker, and records a span for each phase. */
  readonly progress: ProgressTracker;
  /** Wraps a storage, and records a single span that lasts from the first write to the last. */
  storage(storage: Storage): Storage;
  /** Ends the open spans, and exports all spans. */
  end(error?: string): Promise<void>;
}

/** Starts the trace of a runner, as part of the trace of the Simulation with this UID. */
export function traceRunner(
  tracing: Tracing,
  uid: string,
  progress: ProgressTracker,
  now = Date.now,
): RunnerTrace {
  let phaseBegan = now();
  const stored = { begin: 0, end: 0, objects: 0 };

  function recordPhase(name: string, error?: string): void {
    const { runsDone, hosts } = progress.now();
    const attributes = { 'gossip.runs': runsDone, 'gossip.hosts': hosts };
    tracing.record({ uid, name, begin: phaseBegan, end: now(), attributes, error });
    phaseBegan = now();
  }

  return {
    progress: {
      ...progress,
      update(changes) {
        const { phase } = progress.now();
        progress.update(changes);
        if (progress.now().phase !== phase) recordPhase(phase);
      },
    },
    storage: (storage) => ({
      ...storage,
      async put(...object) {
        stored.begin ||= now();
        const isPut = await storage.put(...object);
        stored.end = now();
        stored.objects++;
        return isPut;
      },
    }),
    async end(error) {
      recordPhase(progress.now().phase, error);
      const { begin, end, objects } = stored;
      const attributes = { 'gossip.objects': objects };
      if (objects > 0) tracing.record({ uid, name: 'storing', begin, end, attributes });
      await tracing.close();
    },
  };
}
