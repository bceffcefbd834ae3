import { createHash } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Cluster, EVENT, type Event, type KubernetesObject } from '../api/index.ts';

/** An Event to record about an object. */
export interface NewEvent {
  /** Warning means that it needs attention. */
  readonly type: 'Normal' | 'Warning';
  /** One word in CamelCase, such as a condition's reason. */
  readonly reason: string;
  /** An explanation for people. It is cut if it is too long for an Event. */
  readonly message: string;
}

/** Writes Events, which `kubectl describe` and `kubectl get events` show. */
export interface EventRecorder {
  /**
   * Schedules an Event, and never throws. Repetitions increase the count of the first Event. If too many Events wait, new
   * ones are dropped. The object needs its apiVersion, kind and metadata.
   */
  record(object: KubernetesObject, event: NewEvent): void;
  /** Resolves when all Events are written or have failed. */
  flush(): Promise<void>;
}

export interface EventRecorderOptions {
  readonly cluster: Cluster;
  /** The name of the program, such as gossip-operator, and of its process, such as the name of the pod. */
  readonly component: string;
  readonly instance: string;
  /** Logs why an Event could not be written. */
  readonly notice?: (text: string) => void;
  /** Minimum time between two requests, in milliseconds. */
  readonly pause?: number;
  /** Minimum time before an Event is written again with a higher count, in milliseconds. */
  readonly repeatPause?: number;
}

/** An Event that was recorded in this process. */
interface Recorded {
  event: Event;
  /** When it was last written, by this process's clock in milliseconds. */
  written: number;
}

/** Maximum length of a message, in bytes. The API's limit is a little higher, which leaves room for the "…" of a cut one. */
const LONGEST_MESSAGE = 1000;
const LONGEST_NAME = 200;
/** Maximum number of Events that wait, and of those that are remembered to count repetitions. */
const MOST_WAITING = 200;
const MOST_REMEMBERED = 1000;
/** How long to retry the request for one Event, in milliseconds. */
const PATIENCE = 10_000;

/** Creates a recorder that writes one Event after the other. */
export function createRecorder(options: EventRecorderOptions): EventRecorder {
  const { cluster, component, instance, notice = () => {} } = options;
  const { pause = 100, repeatPause = 10_000 } = options;
  // The counts of an earlier process are unknown, so each process uses its own names for Events.
  const begun = `${instance} ${Date.now()} ${Math.random()}`;
  const remembered = new Map<string, Recorded>();
  const waiting = new Set<string>();
  let writing: Promise<void> | null = null;
  let hurry = false;

  function record(object: KubernetesObject, { type, reason, message }: NewEvent): void {
    const { name: about = '', namespace = 'default', uid } = object.metadata ?? {};
    const text = cut(message);
    const hash = createHash('sha256').update(
      JSON.stringify([begun, object.kind, namespace, about, uid, type, reason, text]),
    );
    const name = `${about.slice(0, LONGEST_NAME)}.${hash.digest('hex').slice(0, 16)}`;
    const now = new Date().toISOString().replace(/\.\d+/, '');
    const before = remembered.get(name);
    if (before === undefined && waiting.size >= MOST_WAITING) return;
    const { apiVersion, kind } = object;
    const event: Event = {
      metadata: { name, namespace },
      involvedObject: { apiVersion, kind, name: about, namespace: object.metadata?.namespace, uid },
      type,
      reason,
      message: text,
      source: { component },
      reportingComponent: component,
      reportingInstance: instance,
      firstTimestamp: before?.event.firstTimestamp ?? now,
      lastTimestamp: now,
      count: (before?.event.count ?? 0) + 1,
    };
    // Moves it to the end of the map, so that it is forgotten last.
    remembered.delete(name);
    remembered.set(name, { event, written: before?.written ?? -Infinity });
    for (const oldest of remembered.keys()) {
      if (remembered.size <= MOST_REMEMBERED) break;
      if (!waiting.has(oldest)) remembered.delete(oldest);
    }
    waiting.add(name);
    writing ??= write().finally(() => {
      writing = null;
    });
  }

  /** Writes one Event after the other until none waits. A recently written one waits, to collect repetitions. */
  async function write(): Promise<void> {
    // Events that are recorded in the same tick are counted first.
    await null;
    for (; waiting.size > 0; await sleep(hurry ? 0 : pause)) {
      const now = performance.now();
      const isDue = (name: string) => hurry || remembered.get(name)!.written + repeatPause <= now;
      const name = waiting.values().find(isDue);
      if (name === undefined) continue;
      waiting.delete(name);
      const recorded = remembered.get(name)!;
      recorded.written = now;
      try {
        await cluster.apply(EVENT, recorded.event, { patience: hurry ? 0 : PATIENCE });
      } catch (error) {
        notice(`cannot record an Event: ${(error as Error).message}`);
        if (hurry) waiting.clear();
      }
    }
  }

  return {
    record,
    async flush() {
      hurry = true;
      await writing;
      hurry = false;
    },
  };
}

/** Cuts a text to the maximum length of an Event's message. */
function cut(text: string): string {
  const bytes = Buffer.from(text);
  if (bytes.length <= LONGEST_MESSAGE) return text;
  // A character that was cut in the middle becomes U+FFFD.
  return `${bytes
    .subarray(0, LONGEST_MESSAGE)
    .toString()
    .replace(/\uFFFD$/, '')} …`;
}
