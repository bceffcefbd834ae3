import type { Tracing } from '../../../server/telemetry/tracing.ts';
import type { ParsedSimulation } from '../simulation.ts';

/** Records the states of Simulations as spans of a trace. */
export interface StateTrace {
  /**
   * Records a span for the state that a Simulation has just left. If the Simulation has ended, also records a span for
   * its whole lifetime.
   */
  changed(before: ParsedSimulation, after: ParsedSimulation): void;
  /** Forgets the deleted Simulation with the key `namespace/name`. */
  forget(key: string): void;
}

/** The span name for each state. `New` stands for a Simulation that has no state yet. */
const SPANS = {
  New: 'accepting',
  Queued: 'queued',
  Starting: 'starting pods',
  Running: 'running',
  Suspended: 'suspended',
} as const;

/** Creates a StateTrace that records one span for each state of a Simulation. */
export function traceStates(tracing: Tracing, now = Date.now): StateTrace {
  const since = new Map<string, number>();
  return {
    changed(before, after) {
      const { uid, name, namespace, created } = after;
      const key = `${namespace}/${name}`;
      const end = now();
      const about = {
        uid,
        end,
        attributes: { 'gossip.simulation': name, 'k8s.namespace.name': namespace },
      };
      const { state = 'New' } = before.status;
      if (state in SPANS) {
        const begin = since.get(key) ?? inferStateStartTime(before);
        tracing.record({ ...about, name: SPANS[state as keyof typeof SPANS], begin });
      }
      since.set(key, end);
      const isFailed = after.status.state === 'Failed';
      if (!isFailed && after.status.state !== 'Complete') return;
      since.delete(key);
      const error = isFailed ? (after.status.progress ?? 'Failed') : undefined;
      tracing.record({
        ...about,
        name: 'Simulation',
        begin: Date.parse(created),
        isWhole: true,
        error,
      });
    },
    forget: (key) => void since.delete(key),
  };
}

/**
 * Infers from a Simulation's status when the Simulation entered its current state. A new leader has to infer this time,
 * because it did not observe the transition.
 */
function inferStateStartTime({ created, status }: ParsedSimulation): number {
  const running = status.conditions?.find(({ type }) => type === 'Running');
  if (status.state === 'Running' && running !== undefined)
    return Date.parse(running.lastTransitionTime);
  return Date.parse(status.startTime ?? created);
}
