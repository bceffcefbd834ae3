/** Reads the schedule of faults that a user has typed. It is the YAML of `faults.schedule` in a Simulation file. */
import { parse } from 'yaml';
import { fieldError } from '../../../../../base/errors/index.ts';
import type { FaultKind } from '../../../../../simulator/model/faults/fault-list.ts';

/** The name of the form's field. */
export const SCHEDULE = 'faults.schedule';

/** For each kind of fault, the fields of an example. */
export const EXAMPLE_ENTRIES: Readonly<Record<FaultKind, string>> = {
  restart: 'count: 1, from: 10s, until: 15s',
  crash: 'count: 1, at: 10s',
  leave: 'count: 1, at: 10s, until: 20s',
  rollingRestart: 'count: 3, at: 10s, batch: 1, down: 2s, wait: 3s',
  partition: 'share: 0.5, from: 10s, until: 20s',
  loss: 'probability: 0.3, from: 10s, until: 20s',
  pause: 'count: 1, from: 10s, until: 15s',
  slow: 'count: 1, delay: 2s, from: 10s, until: 20s',
  join: 'count: 1, at: 10s',
  churn: 'share: 0.1, session: {mean: 1min}, pause: {mean: 5s}',
};

/** Returns the text of a schedule with an example of a fault appended. */
export function appendExample(text: string, kind: FaultKind): string {
  const entry = `- ${kind}: {${EXAMPLE_ENTRIES[kind]}}`;
  return [text.trimEnd(), entry].filter(Boolean).join('\n');
}

/**
 * Returns the value of a schedule, which `parseRequest` validates, or null if the text has none.
 *
 * @throws GossipError `input` if the text is not YAML
 */
export function parseSchedule(text: string): unknown {
  try {
    // Without aliases, a short text in a link cannot stand for a huge or circular value.
    return parse(text, { maxAliasCount: 0, logLevel: 'error' });
  } catch (error) {
    const [reason] = (error as Error).message.split(/:?\n/);
    throw fieldError(SCHEDULE, `this is not valid YAML: ${reason}`);
  }
}
