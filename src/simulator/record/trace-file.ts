/**
 * The file format of a live run's trace: gzip-compressed CSV with one row per recorded event (called a fact). The first
 * line is a comment with a JSON object that identifies the run and holds the measurements of the run's hosts. The last
 * line is a comment with the hash of all other lines. A live run cannot be reproduced, so the hash is the only way to
 * detect corruption.
 */
import { createHash } from 'node:crypto';
import { createGunzip, gzipSync } from 'node:zlib';
import * as z from 'zod';
import { inputError } from '../../base/errors/index.ts';
import {
  FACT,
  FACTS,
  type FactList,
  FIELDS,
  MAX_FACTS,
  type Trace,
  type TraceHead,
  WIDTH,
} from '../engine/live/trace.ts';
import { MAX_LIVE_HOSTS, MAX_TIME_MICROS } from '../model/time/settings.ts';
import type { RunPlace } from '../results/layout.ts';
import { describeRun } from '../results/run-record.ts';

/** Maximum lengths of the first line and of every other line, in bytes. */
const MAX_HEAD_BYTES = 2 ** 20;
const MAX_ROW_BYTES = 96;
const HASH = '# sha256 ';

const time = z.int().min(0).max(MAX_TIME_MICROS);
const count = z.int().min(0);
const name = z.string().max(1000);
const host = z.strictObject({
  first: count,
  end: count,
  offset: z.int(),
  latencies: z.array(time).max(MAX_LIVE_HOSTS),
  lateness: z.strictObject({ timers: count, p99: time, max: time }),
});
const head = z.strictObject({
  format: z.literal(1),
  folder: name,
  graph: name,
  execution: count,
  run: count,
  hosts: z
    .array(host)
    .min(1)
    .max(MAX_LIVE_HOSTS)
    .refine(
      (hosts) =>
        hosts.every(
          ({ first, end, latencies }, at) =>
            first === (hosts[at - 1]?.end ?? 0) && end > first && latencies.length === hosts.length,
        ),
      'the hosts must hold consecutive ranges of nodes, and each host must list one latency per host',
    ),
  clockUncertainty: time,
});

/** The run that a trace belongs to. */
type TracedRun = Pick<RunPlace, 'folder' | 'graph' | 'execution' | 'run'>;

/** Serializes a run's trace. */
export function traceFile(
  { facts, hosts, clockUncertainty }: Trace,
  { folder, graph, execution, run }: TracedRun,
): Uint8Array {
  const first = { format: 1, folder, graph, execution, run, hosts, clockUncertainty };
  const rows = facts.map((piece) => {
    let text = '';
    for (let at = 0; at < piece.length; at += WIDTH) {
      text += `${piece[at]},${FACTS[piece[at + 1]]},${piece[at + 2]},${piece[at + 3]},${piece[at + 4]},${amountText(piece[at + 5])}\n`;
    }
    return Buffer.from(text);
  });
  const pieces = [Buffer.from(`# ${JSON.stringify(first)}\n${FIELDS.join()}\n`), ...rows];
  const hash = createHash('sha256');
  for (const piece of pieces) hash.update(piece);
  return gzipSync(Buffer.concat([...pieces, Buffer.from(`${HASH}${hash.digest('hex')}\n`)]));
}

function amountText(amount: number): string {
  return Object.is(amount, -0) ? '-0' : String(amount);
}

/**
 * Validates a run's trace and returns its hosts' measurements. It decompresses the file in chunks, because a small file
 * can expand to more than fits in memory.
 *
 * @param place the name of the file in messages
 * @param facts receives the facts
 * @throws GossipError `input` if the file is invalid, has been changed, or belongs to another run
 */
export async function readTraceFile(
  bytes: Uint8Array,
  place: string,
  run: TracedRun,
  facts?: FactList,
): Promise<TraceHead> {
  const hash = createHash('sha256');
  let found: z.infer<typeof head> | undefined;
  let number = 1;
  let rest = '';
  let isWhole = false;
  const maxLineLength = () => (number === 1 ? MAX_HEAD_BYTES : MAX_ROW_BYTES);

  function parseLine(line: string): void {
    if (isWhole) throw new Error('nothing may follow the hash');
    if (line.length > maxLineLength()) throw new Error(`it has more than ${maxLineLength()} bytes`);
    if (number === 1) found = parseHead(line);
    else if (number === 2) {
      if (line !== FIELDS.join())
        throw new Error(`it must be ${FIELDS.join()}, followed by a line feed`);
    } else if (line.startsWith(HASH)) {
      isWhole = line === HASH + hash.digest('hex');
      if (isWhole) return;
      throw new Error('the hash does not match the preceding lines, so the file has been changed');
    } else if (number - 2 > MAX_FACTS) throw new Error(`a run has at most ${MAX_FACTS} facts`);
    else addFact(line, facts);
  }

  try {
    for await (const piece of createGunzip({ chunkSize: 2 ** 16 }).end(bytes)) {
      const lines = (rest + piece.toString('latin1')).split('\n');
      rest = lines.pop()!;
      // Hash many lines at once, because hashing each line on its own takes several times as long.
      const end = lines.findIndex((line) => line.startsWith(HASH));
      const hashed = end === -1 ? lines : lines.slice(0, end);
      if (!isWhole && hashed.length > 0) hash.update(`${hashed.join('\n')}\n`, 'latin1');
      for (const line of lines) {
        parseLine(line);
        number++;
      }
      if (rest.length > (isWhole ? 0 : maxLineLength())) parseLine(rest);
    }
    if (!isWhole) throw new Error('the file ends before its hash, so it is incomplete');
  } catch (cause) {
    const { message, errno } = cause as NodeJS.ErrnoException;
    const where = errno === undefined ? `line ${number}` : 'gzip';
    throw inputError(`${place} is not a valid trace: ${where}: ${message}`, { cause });
  }
  const [is, wanted] = [found!, run].map((traced) => `${describeRun(traced)} in ${traced.folder}`);
  if (is !== wanted) throw inputError(`${place}: expected the trace of ${wanted}, found ${is}`);
  return { hosts: found!.hosts, clockUncertainty: found!.clockUncertainty };
}

function parseHead(line: string): z.infer<typeof head> {
  if (!line.startsWith('# {')) throw new Error('it must be # and a JSON object');
  const { data, error } = head.safeParse(JSON.parse(line.slice(2)));
  if (data !== undefined) return data;
  const [{ path, message }] = error.issues;
  throw new Error(path.length === 0 ? message : `${path.join('.')}: ${message}`);
}

const ROW = /^(\d{1,15}),([a-z]+),(\d{1,10}),(\d{1,10}),(\d{1,10}),(.+)$/;

function addFact(row: string, facts?: FactList): void {
  const [, time, type, node, peer, detail, amount] = ROW.exec(row) ?? [];
  if (!Object.hasOwn(FACT, type) || amountText(+amount) !== amount) {
    throw new Error(
      `it must have the fields ${FIELDS.join()}, with a known event type in the second field and numbers in the others`,
    );
  }
  facts?.add(+time, FACT[type as keyof typeof FACT], +node, +peer, +detail, +amount);
}
