import type { Log } from '../base/log.ts';

/** A message may come this often at once, and then once in `INTERVAL_MS`. */
const BURST = 3;
const INTERVAL_MS = 1000;
/** Beyond this many recent messages, the oldest is forgotten. */
const MAX_MESSAGES = 1024;

/**
 * Returns the log of a node. It throttles each message about each `partner`, and counts the dropped lines in the field
 * `omitted` of the next one. An error of the given log is dropped, because there is no other place for it.
 */
export function guardLog(log: Log): Log {
  const recent = new Map<string, { dueAt: number; omitted: number }>();
  return async (message, fields) => {
    const key = `${message} ${fields?.partner}`;
    const now = performance.now();
    const { dueAt = now, omitted = 0 } = recent.get(key) ?? {};
    if (dueAt - now > (BURST - 1) * INTERVAL_MS) {
      recent.set(key, { dueAt, omitted: omitted + 1 });
      return;
    }
    recent.set(key, { dueAt: Math.max(dueAt, now) + INTERVAL_MS, omitted: 0 });
    if (recent.size > MAX_MESSAGES) recent.delete(recent.keys().next().value!);
    try {
      await log(message, omitted === 0 ? fields : { ...fields, omitted });
    } catch {}
  };
}
