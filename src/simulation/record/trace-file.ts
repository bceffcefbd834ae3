/**
 * The trace of a live run as a file: CSV with a row for each fact, compressed with gzip. Its first line is a comment with
 * what the hosts have measured, as JSON.
 */
import { gunzipSync, gzipSync } from 'node:zlib';
import { z } from 'zod';
import { inputError } from '../../base/errors/index.ts';
import {
  createFactList,
  FACT,
  FACTS,
  FIELDS,
  MOST_FACTS,
  type Trace,
  type TraceHead,
  WIDTH,
} from '../../engine/live/trace.ts';
import { LONGEST_TIME, MOST_LIVE_HOSTS } from '../../model/time/settings.ts';

/** The longest row, in bytes. */
const LONGEST_ROW = 96;

const time = z.int().min(0).max(LONGEST_TIME);
const count = z.int().min(0);
const host = z.strictObject({
  ...{ first: count, end: count, offset: z.int() },
  latencies: z.array(time).max(MOST_LIVE_HOSTS),
  lateness: z.strictObject({ timers: count, p99: time, max: time }),
});
const head = z.strictObject({
  format: z.literal(1),
  hosts: z
    .array(host)
    .min(1)
    .max(MOST_LIVE_HOSTS)
    .refine(
      (hosts) =>
        hosts.every(
          ({ first, end, latencies }, at) =>
            first === (hosts[at - 1]?.end ?? 0) && end > first && latencies.length === hosts.length,
        ),
      'they must hold the nodes in order, and have a latency to each host',
    ),
  clockUncertainty: time,
});

/** Returns the bytes of a trace. */
export function traceFile({ facts, hosts, clockUncertainty }: Trace): Uint8Array {
  const first = `# ${JSON.stringify({ format: 1, hosts, clockUncertainty })}\n${FIELDS.join()}\n`;
  const pieces = facts.map((piece) => {
    let text = '';
    for (let at = 0; at < piece.length; at += WIDTH) {
      text += `${piece[at]},${FACTS[piece[at + 1]]},${piece[at + 2]},${piece[at + 3]},${piece[at + 4]},${piece[at + 5]}\n`;
    }
    return Buffer.from(text);
  });
  return gzipSync(Buffer.concat([Buffer.from(first), ...pieces]));
}

/**
 * Reads what the hosts of a run have measured, and returns a function that reads the whole trace.
 *
 * @param place the name of the file in messages
 * @throws GossipError `input` if the file is invalid; so does `read`, with the line
 */
export function openTraceFile(bytes: Uint8Array, place: string): TraceHead & { read(): Trace } {
  const refuse = (why: string, cause?: unknown) =>
    inputError(`${place} is not a trace: ${why}`, { cause });
  let text: Buffer;
  let json: unknown;
  try {
    text = gunzipSync(bytes, { maxOutputLength: MOST_FACTS * LONGEST_ROW });
    json = JSON.parse(text.toString('utf8', 2, Math.min(text.indexOf('\n'), 2 ** 20)));
  } catch (error) {
    throw refuse((error as Error).message, error);
  }
  const { data, error } = head.safeParse(json);
  if (error) throw refuse(`line 1: ${error.issues[0].path.join('.')}: ${error.issues[0].message}`);
  const { hosts, clockUncertainty } = data;

  function read(): Trace {
    const facts = createFactList();
    let at = text.indexOf('\n') + 1;
    for (let line = 2; at < text.length || line === 2; line++) {
      const end = text.indexOf('\n', at);
      const row = end === -1 || end - at > LONGEST_ROW ? '' : text.toString('latin1', at, end);
      at = end + 1;
      if (line === 2 && row === FIELDS.join()) continue;
      const cells = row.split(',');
      const [when, , node, peer, detail, amount] = cells.map(Number);
      const isFact = cells.length === WIDTH && Object.hasOwn(FACT, cells[1]) && !cells.includes('');
      if (line === 2 || !isFact) throw refuse(`line ${line} must have ${FIELDS.join()}`);
      if (line - 2 > MOST_FACTS) throw refuse(`it has more than ${MOST_FACTS} facts`);
      facts.add(when, FACT[cells[1] as keyof typeof FACT], node, peer, detail, amount);
    }
    return { hosts, clockUncertainty, facts: facts.take() };
  }

  return { hosts, clockUncertainty, read };
}
