/**
 * Writes the trace and the log of a timed run. The trace has one JSON object per line for each message, in the order in
 * which the messages leave their nodes, and on request for each other event. The log has the nodes' lines of text,
 * in the order in which they were written.
 */
import { closeSync, openSync, readSync, statSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { GossipError, inputError } from '../../../base/errors/index.ts';
import { formatCount, visible } from '../../../base/text/index.ts';
import type { LogEntry } from '../../../engine/events/measurements.ts';
import type { TraceEvent } from '../../../engine/events/tracing/trace.ts';
import { type Graph, numberOf } from '../../../graph/index.ts';
import { executeTimedRun } from '../../../simulation/run/executors/execute-run.ts';
import { HANDLER_LIMIT_MS } from '../../../simulation/run/executors/watchdog.ts';
import { createInterruptibleSetup } from '../../../simulation/run/interruptible-setup.ts';
import { runKillably } from '../../../simulation/run/may-block.ts';
import type { RunOptions } from '../../../simulation/run/run-options.ts';
import type { RunFlags } from '../flags/run-flags.ts';
import { describeRun, type SelectedRun } from './select-run.ts';

/**
 * Describes a kind of output file for a single run, such as the file of --trace. `noun` names this kind of file in
 * messages. Every such file starts with one of the `beginnings`, which are used to recognize these files.
 */
export interface Output extends Readonly<Record<'flag' | 'noun', string>> {
  readonly beginnings: readonly string[];
}

const TRACE: Output = {
  flag: '--trace',
  noun: 'a trace',
  beginnings: ['{"sent_ms":', '{"event":'],
};
const LOG: Output = { flag: '--log', noun: 'a log', beginnings: ['time_ms\tnode\ttext\n'] };
/** Buffered lines are flushed once they reach this many characters. */
const FLUSH_THRESHOLD = 2 ** 16;

/**
 * Simulates one run, writes the files of --trace and --log, and prints what they contain. Nothing is stored in the
 * results. If the run fails, the files contain everything up to that point.
 *
 * @returns the error of the run, or null if it did not fail
 * @throws GossipError `input` if a file cannot be written, or if it exists and is another kind of file
 */
export async function observeRun(
  selected: SelectedRun,
  files: Pick<RunFlags, 'trace' | 'traceAll' | 'log' | 'check'>,
  options: Pick<RunOptions, 'measurer' | 'notice' | 'signal'>,
): Promise<GossipError | null> {
  if (files.trace && files.log && resolve(files.trace) === resolve(files.log))
    throw inputError(`--trace and --log both name ${files.log}: choose two files`);
  const { plan, graph, execution, run } = selected;
  const history = 'none';
  const { host } = await createInterruptibleSetup(
    plan,
    { history },
    graph,
    execution,
    options,
    false,
  );
  const failed = new AbortController();
  let trace: LineWriter | undefined;
  let log: LineWriter | undefined;
  let failure: GossipError | null = null;
  const isComplete = files.traceAll === true || files.check !== undefined;

  function addEvent(event: TraceEvent): void {
    const fields = toTraceLine(event, plan.graphs[graph].source.graph);
    if (isComplete) trace!.add(formatLine({ event: event.event, ...fields }));
    else if (event.event === 'message' && event.left !== null) trace!.add(formatLine(fields));
  }

  try {
    if (files.trace !== undefined) trace = openLineWriter(TRACE, files.trace, '', failed);
    if (files.log !== undefined) log = openLineWriter(LOG, files.log, LOG.beginnings[0], failed);
    await runKillably(plan, () =>
      executeTimedRun(host, run, {
        signal: AbortSignal.any([options.signal, failed.signal]),
        handlerLimit: files.check && HANDLER_LIMIT_MS,
        onEvent: trace && addEvent,
        onLog: log && ((entry) => formatLogLines(entry).forEach(log!.add)),
      }),
    ).catch((error) => {
      if (!(error instanceof GossipError)) throw error;
      failure = error;
    });
  } finally {
    trace?.close();
    log?.close();
  }
  options.signal.throwIfAborted();
  failed.signal.throwIfAborted();
  const source = `${describeRun(selected)}${failure === null ? '' : ', up to its failure'}`;
  if (trace)
    options.notice(
      `${files.trace} contains the ${formatCount(trace.count(), isComplete ? 'event' : 'message')} of ${source}`,
    );
  if (log?.count() === 0) {
    options.notice(
      `${files.log} has no entries, because no node wrote to stderr or called node.log in ${source}`,
    );
  } else if (log)
    options.notice(
      `${files.log} contains the ${formatCount(log.count(), 'log line')} of ${source}`,
    );
  return failure;
}

/** Writes lines to a file, through a buffer. */
interface LineWriter {
  /** Adds a line, which must end with a newline. */
  add(line: string): void;
  count(): number;
  close(): void;
}

/**
 * Opens a file like `openOutput`. If a write fails, `failed` is aborted with the error. Throwing it directly would make
 * it look like a bug in the protocol handler that caused the write.
 */
function openLineWriter(
  output: Output,
  file: string,
  header: string,
  failed: AbortController,
): LineWriter {
  const descriptor = openOutput(output, file);
  let text = header;
  let count = 0;

  function flush(): void {
    try {
      if (!failed.signal.aborted) writeFileSync(descriptor, text);
    } catch (error) {
      failed.abort(fileError(output, file, error));
    }
    text = '';
  }

  return {
    add(line) {
      count++;
      text += line;
      if (text.length >= FLUSH_THRESHOLD) flush();
    },
    count: () => count,
    close() {
      flush();
      closeSync(descriptor);
    },
  };
}

/**
 * Names the node by its index, as errors and programs do. Control characters are escaped, because logs are read in
 * terminals.
 */
function formatLogLines({ time, node, text }: LogEntry): string[] {
  const lines = text.replace(/\r?\n?$/, '').split(/\r?\n/);
  return lines.map((line) => `${time.toFixed(3)}\t${node}\t${visible(line)}\n`);
}

/** Returns the fields of an event's line. Nodes have their names, and times the suffix `_ms`. */
function toTraceLine(event: TraceEvent, graph: Graph): object {
  const nameOf = (node: number) => graph.labels?.[node] ?? numberOf(graph, node);
  if (event.event === 'message') {
    const {
      sent,
      left,
      arrives,
      from,
      to,
      kind,
      bytes,
      transport,
      message = null,
      dropped,
    } = event;
    const times = { sent_ms: sent, left_ms: left, arrives_ms: arrives };
    return {
      ...times,
      from: nameOf(from),
      to: nameOf(to),
      kind,
      bytes,
      transport,
      message,
      dropped: dropped ?? undefined,
    };
  }
  if (event.event === 'fault') {
    const { kind, from, until, nodes, peers, delay, probability } = event;
    return {
      kind,
      from_ms: from,
      until_ms: until,
      nodes: nodes.map(nameOf),
      peers: peers?.map(nameOf),
      one_way: event.isOneWay || undefined,
      inbound: event.isInbound || undefined,
      datagrams: event.isOfDatagrams || undefined,
      amnesia: event.forgets || undefined,
      delay_ms: delay,
      probability,
    };
  }
  if (event.event === 'read') {
    const { time, node, items, unansweredSince } = event;
    return { time_ms: time, node: nameOf(node), items, unanswered_since_ms: unansweredSince };
  }
  const { time, node, event: _, ...fields } = event;
  return {
    time_ms: time,
    node: nameOf(node),
    ...fields,
    ...(event.event === 'deliver' && event.from !== null && { from: nameOf(event.from) }),
    ...(event.event === 'believe' && { peer: nameOf(event.peer) }),
  };
}

function formatLine(fields: object): string {
  return `${JSON.stringify(fields, replaceTypedArrays)}\n`;
}

/** Converts typed arrays to plain arrays, because JSON.stringify would serialize them as objects. */
function replaceTypedArrays(_key: string, value: unknown): unknown {
  return ArrayBuffer.isView(value) ? Array.from(value as Uint8Array) : value;
}

/**
 * Opens a file for writing, and returns its descriptor. An existing file is overwritten only if it is empty or holds
 * the same kind of output. This protects input files from being overwritten by mistake.
 */
export function openOutput(output: Output, file: string): number {
  const { flag, noun, beginnings } = output;
  try {
    const found = statSync(file, { throwIfNoEntry: false });
    if (
      !found?.isFile() ||
      found.size === 0 ||
      beginnings.some((text) => fileStartsWith(file, text))
    )
      return openSync(file, 'w');
  } catch (error) {
    throw fileError(output, file, error);
  }
  throw inputError(`${flag} ${file}: this file exists and is not ${noun}; choose another file`);
}

function fileStartsWith(file: string, beginning: string): boolean {
  const first = Buffer.alloc(beginning.length);
  const descriptor = openSync(file, 'r');
  readSync(descriptor, first);
  closeSync(descriptor);
  return first.toString() === beginning;
}

/** Returns the error for a file that cannot be written. */
export function fileError({ flag }: Output, file: string, cause: unknown): Error {
  return inputError(`${flag} ${file}: cannot write this file: ${(cause as Error).message}`, {
    cause,
  });
}
