/**
 * Writes the trace and the log of a timed run. The trace has one JSON object per line for each message, in the order in
 * which the messages leave their nodes, and on request for each other event. The log has the nodes' lines of text,
 * in the order in which they were written.
 */
import { closeSync, openSync, writeFileSync } from 'node:fs';
import { GossipError } from '../../../base/errors/index.ts';
import { formatCount, visible } from '../../../base/text/index.ts';
import { type Graph, numberOf } from '../../../graph/index.ts';
import type { LogEntry } from '../../../simulator/engine/events/measurements.ts';
import type { TraceEvent } from '../../../simulator/engine/events/tracing/trace.ts';
import { executeTimedRun } from '../../../simulator/run/executors/execute-run.ts';
import { HANDLER_LIMIT_MS } from '../../../simulator/run/executors/watchdog.ts';
import type { RunOptions } from '../../../simulator/run/run-options.ts';
import { createRunSetup } from '../../../simulator/run/run-setup.ts';
import type { RunFlags } from '../flags/run-flags.ts';
import { toOutput } from '../output/kinds.ts';
import { explainWriteError, writeOutputs } from '../output/write-outputs.ts';
import { describeRun, type SelectedRun } from './select-run.ts';

const HEADERS = { trace: '', log: 'time_ms\tnode\ttext\n' } as const;
/** Buffered lines are flushed once they reach this many characters. */
const FLUSH_THRESHOLD = 2 ** 16;

/**
 * Simulates one run, writes the files of --trace and --log, and prints what they contain. Nothing is stored in the
 * results. If the run fails, the files contain everything up to that point.
 *
 * @returns the error of the run, or null if it did not fail
 * @throws the errors of `writeOutputs`
 */
export async function observeRun(
  selected: SelectedRun,
  files: Pick<RunFlags, 'trace' | 'traceAll' | 'log' | 'check'>,
  options: Pick<RunOptions, 'measurer' | 'notice' | 'signal'>,
): Promise<GossipError | null> {
  const { plan, graph, execution, run } = selected;
  const history = 'none';
  const { host } = await createRunSetup(plan, { history }, graph, execution, options);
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

  async function simulate(): Promise<void> {
    await executeTimedRun(host, run, {
      signal: AbortSignal.any([options.signal, failed.signal]),
      handlerLimit: files.check && HANDLER_LIMIT_MS,
      onEvent: trace && addEvent,
      onLog: log && ((entry) => formatLogLines(entry).forEach(log!.add)),
    }).catch((error) => {
      if (!(error instanceof GossipError)) throw error;
      failure = error;
    });
    options.signal.throwIfAborted();
  }

  await writeLines('trace', files.trace, failed, (traceWriter) =>
    writeLines('log', files.log, failed, (logWriter) => {
      trace = traceWriter;
      log = logWriter;
      return simulate();
    }),
  );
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

/** Writes the lines that `action` adds to a file. Without a file, `action` gets no writer. */
function writeLines(
  kind: keyof typeof HEADERS,
  file: string | undefined,
  failed: AbortController,
  action: (writer?: LineWriter) => Promise<void>,
): Promise<void> {
  if (file === undefined) return action();
  async function content(path: string): Promise<void> {
    const writer = openLineWriter(path, file!, HEADERS[kind], failed);
    await action(writer).finally(writer.close);
    failed.signal.throwIfAborted();
  }
  return writeOutputs([{ ...toOutput(kind, file!), content }]);
}

/**
 * If a write fails, `failed` is aborted with the error. Throwing it directly would make it look like a bug in the
 * protocol handler that caused the write.
 */
function openLineWriter(
  path: string,
  file: string,
  header: string,
  failed: AbortController,
): LineWriter {
  const descriptor = openSync(path, 'a');
  let text = header;
  let count = 0;

  function flush(): void {
    try {
      if (!failed.signal.aborted) writeFileSync(descriptor, text);
    } catch (error) {
      failed.abort(explainWriteError(error, file));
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
