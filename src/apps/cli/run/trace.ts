/**
 * Writes the trace of a timed run: one JSON object per line for each message, in the order in which the messages leave
 * their nodes.
 */
import { closeSync, openSync, readSync, statSync, writeFileSync } from 'node:fs';
import { parametersText } from '../../../analysis/compare/index.ts';
import { formatCount, inputError } from '../../../base/errors/index.ts';
import type { TracedMessage } from '../../../engine/events/measurements.ts';
import { type Graph, numberOf } from '../../../graph/index.ts';
import type { SimulationPlan } from '../../../simulation/plan/index.ts';
import { executeTimedRun } from '../../../simulation/run/executors/execute-run.ts';
import { createInterruptibleSetup } from '../../../simulation/run/interruptible-setup.ts';
import type { RunOptions } from '../../../simulation/run/run-options.ts';

/**
 * Describes a kind of output file for a single run, such as the file of --trace. `noun` names this kind of file in
 * messages. `beginning` is the text that every such file starts with, and is used to recognize these files.
 */
export type Output = Readonly<Record<'flag' | 'noun' | 'beginning', string>>;

const TRACE: Output = { flag: '--trace', noun: 'a trace', beginning: '{"sent_ms":' };
/** Buffered lines are flushed once they reach this many characters. */
const FLUSH_THRESHOLD = 2 ** 16;

/**
 * Simulates the first run of the first timed simulation, writes its trace, and prints which run was traced. Nothing is
 * stored in the results. If the run throws, the file contains the messages up to that point.
 *
 * @throws GossipError `input` if no simulation is timed, if the file cannot be written, or if the file exists and is
 * not a trace. Also throws the errors of the run.
 */
export async function traceFirstRun(
  file: string,
  plans: readonly SimulationPlan[],
  options: Pick<RunOptions, 'measurer' | 'notice' | 'signal'>,
): Promise<void> {
  const plan = plans.find(({ timedKind }) => timedKind !== undefined);
  if (plan === undefined) {
    throw inputError(
      '--trace only works for timed simulations: add --latency to make this simulation timed, or use --history to record the node values of each round',
    );
  }
  const { host } = await createInterruptibleSetup(plan, { history: 'none' }, 0, 0, options, false);
  const { graph } = plan.graphs[0].source;
  const descriptor = openOutput(TRACE, file);
  let text = '';
  let count = 0;
  /**
   * Aborts the run if writing the trace fails. Throwing directly would make the error look like a bug in the protocol
   * handler that sent the message. With an abort signal, the error is thrown the next time that the run yields.
   */
  const failed = new AbortController();
  const flush = () => {
    try {
      if (!failed.signal.aborted) writeFileSync(descriptor, text);
    } catch (error) {
      failed.abort(fileError(TRACE, file, error));
    }
    text = '';
  };
  const onMessage = (message: TracedMessage) => {
    count++;
    text += formatTraceLine(message, graph);
    if (text.length >= FLUSH_THRESHOLD) flush();
  };
  try {
    const signal = AbortSignal.any([options.signal, failed.signal]);
    await executeTimedRun(host, 1, { signal, onMessage });
  } finally {
    flush();
    closeSync(descriptor);
  }
  failed.signal.throwIfAborted();
  options.notice(`${file} contains the ${formatCount(count, 'message')} of ${firstRunText(plan)}`);
}

/** Describes the first run of a simulation, for messages. */
export function firstRunText({ folder, graphs, executions }: SimulationPlan): string {
  const execution = executions.length > 1 ? ` with ${parametersText(executions[0])}` : '';
  return `run 1 of ${folder} on ${graphs[0].source.name}${execution}`;
}

function formatTraceLine(traced: TracedMessage, graph: Graph): string {
  const { sent, left, arrives, from, to, kind, bytes, transport, message } = traced;
  const nameOf = (node: number) => graph.labels?.[node] ?? numberOf(graph, node);
  const times = { sent_ms: sent, left_ms: left, arrives_ms: arrives };
  const head = JSON.stringify({
    ...times,
    from: nameOf(from),
    to: nameOf(to),
    kind,
    bytes,
    transport,
  });
  return `${head.slice(0, -1)},"message":${JSON.stringify(message ?? null, replaceTypedArrays)}}\n`;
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
  const { flag, noun, beginning } = output;
  try {
    const found = statSync(file, { throwIfNoEntry: false });
    if (!found?.isFile() || found.size === 0 || fileStartsWith(file, beginning))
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
