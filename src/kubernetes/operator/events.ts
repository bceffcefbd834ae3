import { createHash } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { EVENT, type Event, type KubeClient, type KubernetesObject } from '../api/index.ts';

/** An Event to record about an object. */
export interface NewEvent {
  /** `Warning` marks an Event that needs the user's attention. */
  readonly type: 'Normal' | 'Warning';
  /** One word in CamelCase, such as a condition's reason. */
  readonly reason: string;
  /** A human-readable explanation. It is truncated if it is too long for an Event. */
  readonly message: string;
}

/** Writes Events, which `kubectl describe` and `kubectl get events` show. */
export interface EventRecorder {
  /**
   * Queues an Event for writing. Never throws. Recording the same Event again increments its count. New Events are
   * dropped while the queue is full. `object` must have its apiVersion, kind and metadata.
   */
  record(object: KubernetesObject, event: NewEvent): void;
  /** Resolves when all Events are written or have failed. */
  flush(): Promise<void>;
}

export interface EventRecorderOptions {
  readonly cluster: KubeClient;
  /**
   * `component` names the program, such as gossip-operator. `instance` names the process, for example by its pod name.
   */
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
  /** When the Event was last written, in milliseconds on this process's clock. */
  written: number;
}

/**
 * Maximum length of a message, in bytes. The API's limit is slightly higher, which leaves room for the "…" that ends a
 * truncated message.
 */
const MAX_MESSAGE_BYTES = 1000;
const MAX_NAME_LENGTH = 200;
/**
 * `MAX_WAITING` limits the number of Events that are queued for writing. `MAX_REMEMBERED` limits the number of past
 * Events that are kept in order to count repeats.
 */
const MAX_WAITING = 200;
const MAX_REMEMBERED = 1000;
/** How long to retry the request for one Event, in milliseconds. */
const RETRY_TIMEOUT_MS = 10_000;

/** Creates a recorder that writes Events one at a time. */
export function createRecorder(options: EventRecorderOptions): EventRecorder {
  const { cluster, component, instance, notice = () => {} } = options;
  const { pause = 100, repeatPause = 10_000 } = options;
  // This id is hashed into the name of each Event, so that different processes never write the same Event. A process
  // does not know the repeat counts that an earlier process wrote, and would overwrite them.
  const processId = `${instance} ${Date.now()} ${Math.random()}`;
  const remembered = new Map<string, Recorded>();
  const waiting = new Set<string>();
  let writing: Promise<void> | null = null;
  let isFlushing = false;

  function record(object: KubernetesObject, { type, reason, message }: NewEvent): void {
    const { name: about = '', namespace = 'default', uid } = object.metadata ?? {};
    const text = truncate(message);
    const hash = createHash('sha256').update(
      JSON.stringify([processId, object.kind, namespace, about, uid, type, reason, text]),
    );
    const name = `${about.slice(0, MAX_NAME_LENGTH)}.${hash.digest('hex').slice(0, 16)}`;
    const now = new Date().toISOString().replace(/\.\d+/, '');
    const before = remembered.get(name);
    if (before === undefined && waiting.size >= MAX_WAITING) return;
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
    // Move the Event to the end of the map, so that it is evicted last.
    remembered.delete(name);
    remembered.set(name, { event, written: before?.written ?? -Infinity });
    for (const oldest of remembered.keys()) {
      if (remembered.size <= MAX_REMEMBERED) break;
      if (!waiting.has(oldest)) remembered.delete(oldest);
    }
    waiting.add(name);
    writing ??= write().finally(() => {
      writing = null;
    });
  }

  /**
   * Writes queued Events one at a time until the queue is empty. If the same Event was written recently, the next write
   * is delayed, so that several repeats are combined into one request.
   */
  async function write(): Promise<void> {
    // Yield first, so that repeats recorded in the same tick are counted before the write.
    await null;
    for (; waiting.size > 0; await sleep(isFlushing ? 0 : pause)) {
      const now = performance.now();
      const isDue = (name: string) =>
        isFlushing || remembered.get(name)!.written + repeatPause <= now;
      const name = waiting.values().find(isDue);
      if (name === undefined) continue;
      waiting.delete(name);
      const recorded = remembered.get(name)!;
      recorded.written = now;
      try {
        await cluster.apply(EVENT, recorded.event, { patience: isFlushing ? 0 : RETRY_TIMEOUT_MS });
      } catch (error) {
        notice(`cannot record an Event: ${(error as Error).message}`);
        if (isFlushing) waiting.clear();
      }
    }
  }

  return {
    record,
    async flush() {
      isFlushing = true;
      await writing;
      isFlushing = false;
    },
  };
}

/** Truncates a string to the maximum length of an Event's message. */
function truncate(text: string): string {
  const bytes = Buffer.from(text);
  if (bytes.length <= MAX_MESSAGE_BYTES) return text;
  // A multibyte character that was split decodes to U+FFFD, so remove it.
  return `${bytes
    .subarray(0, MAX_MESSAGE_BYTES)
    .toString()
    .replace(/\uFFFD$/, '')} …`;
}
