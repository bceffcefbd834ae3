import { Code, ConnectError } from '@connectrpc/connect';
import { NEW_RUNS } from '../../../../analysis/best/budget.ts';
import { GossipError } from '../../../../base/errors/index.ts';
import { ProblemSchema, type SourceFile } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { parseReadingTexts } from '../../../../graph/formats/index.ts';
import type { GraphSource } from '../../../../graph/index.ts';
import type { NamedBytes } from '../../../../simulator/requests/index.ts';
import type { Preparation, PreparedSimulation } from './prepare.ts';
import { type Problem, requestProblem, toProblems } from './problems.ts';

/** An uploaded file, with the fields of the protobuf message SourceFile. */
export type UploadedFile = Pick<SourceFile, 'name' | 'content'> &
  Partial<Pick<SourceFile, 'reading'>>;

/** Limits for starting simulations. 0 means no limit. */
export interface JobLimits {
  /** Maximum number of nodes per graph. */
  readonly nodes: number;
  /** Maximum number of runs per simulation: graphs × executions × repetitions. */
  readonly runs: number;
  /** Number of simulations that run at the same time; at least 1. */
  readonly atOnce: number;
  /** Maximum number of queued simulations. */
  readonly waiting: number;
}

/**
 * Checks simulations against the limits of this server.
 *
 * @param waiting the number of simulations that would be queued
 * @throws ConnectError ResourceExhausted that names the exceeded limits
 */
export function enforceLimits(
  limits: JobLimits,
  simulations: readonly PreparedSimulation[],
  waiting: number,
): void {
  const problems = simulations.flatMap(({ name, graphs, runs }) => [
    ...graphs.map(({ source }) => checkNodes(limits, source)),
    exceeds(runs, limits.runs) &&
      `${name} has ${runs} runs (graphs × parameter combinations × repetitions): at most ${limits.runs} are allowed on this server`,
  ]);
  rejectExcess([...problems, checkQueue(limits, simulations.length, waiting)]);
}

/**
 * Like `enforceLimits`, for a search. The limit of runs applies to each simulation that it stores. Its trials have a
 * budget instead, which callers cannot raise.
 */
export function enforceSearchLimits(limits: JobLimits, graph: GraphSource, waiting: number): void {
  rejectExcess([
    checkNodes(limits, graph),
    exceeds(NEW_RUNS.max, limits.runs) &&
      `a search stores simulations of up to ${NEW_RUNS.max} runs: at most ${limits.runs} are allowed on this server; use the command gossip best, or raise --max-runs of gossip serve`,
    checkQueue(limits, 1, waiting),
  ]);
}

function checkNodes(limits: JobLimits, { name, graph }: GraphSource): string | false {
  if (!exceeds(graph.nodeCount, limits.nodes)) return false;
  return `the graph ${name} has ${graph.nodeCount} nodes: at most ${limits.nodes} are allowed on this server`;
}

function checkQueue(limits: JobLimits, requested: number, waiting: number): string | false {
  if (!exceeds(waiting, limits.waiting)) return false;
  const fitsLater = !exceeds(requested - limits.atOnce, limits.waiting);
  const fix = fitsLater
    ? 'try again later'
    : 'start fewer at a time, or raise --max-waiting of gossip serve';
  return `${waiting} simulations would be queued: at most ${limits.waiting} are allowed on this server; ${fix}`;
}

function rejectExcess(checks: readonly (string | false)[]): void {
  const problems = new Set(checks.filter((problem) => problem !== false));
  if (problems.size > 0)
    throw createRequestError([...problems].map(requestProblem), Code.ResourceExhausted);
}

function exceeds(count: number, limit: number): boolean {
  return limit > 0 && count > limit;
}

/** Limits for the files of one request: their number, the length of a file name, and their total size in bytes. */
const MAX_FILES = 100;
const MAX_NAME_LENGTH = 255;
const MAX_BYTES = 32 * 2 ** 20;

/** Checks the number, size and names of files, before they are read. */
function fileProblems(files: readonly UploadedFile[]): Problem[] {
  if (files.length > MAX_FILES)
    return [
      requestProblem(
        `the request has ${files.length} files: at most ${MAX_FILES} are accepted at once`,
      ),
    ];
  const bytes = files.reduce((sum, { content }) => sum + content.length, 0);
  if (bytes > MAX_BYTES) {
    return [
      requestProblem(
        `the files total ${Math.ceil(bytes / 2 ** 20)} MiB: at most ${MAX_BYTES / 2 ** 20} MiB are accepted; for larger files, use the command gossip run`,
      ),
    ];
  }
  const names = new Set<string>();
  return files.flatMap(({ name }) => {
    const problem = names.has(name) ? 'another file has the same name' : nameProblem(name);
    names.add(name);
    return problem === null
      ? []
      : [requestProblem(`${JSON.stringify(name.slice(0, 80))}: ${problem}`)];
  });
}

/**
 * Validates a file name. The name must not contain a path, because it is stored in manifests and later used to read the
 * file again.
 */
function nameProblem(name: string): string | null {
  if (name.length > MAX_NAME_LENGTH) return `the name is longer than ${MAX_NAME_LENGTH} characters`;
  if (/[/\\]/.test(name) || /^\.*$/.test(name))
    return 'the name must not be empty or contain a path';
  if (!name.isWellFormed() || /\p{C}/u.test(name)) return 'the name contains control characters';
  return null;
}

/** Maximum number of stored graphs per request. */
const MAX_GRAPHS = 16;

/**
 * Loads the graphs that a request references from stored simulations. Each graph is loaded once, even if it is
 * referenced several times. Throws ConnectError if a graph is missing.
 */
export async function storedGraphs(
  wanted: readonly { readonly folder: string; readonly graph: string }[],
  loadGraph: (folder: string, graph: string) => Promise<GraphSource>,
): Promise<GraphSource[]> {
  const places = new Map(
    wanted.map((place) => [JSON.stringify([place.folder, place.graph]), place]),
  );
  if (places.size > MAX_GRAPHS) {
    throw createRequestError([
      requestProblem(
        `the request refers to ${places.size} stored graphs: at most ${MAX_GRAPHS} are accepted at once`,
      ),
    ]);
  }
  try {
    return await Promise.all(
      [...places.values()].map(({ folder, graph }) => loadGraph(folder, graph)),
    );
  } catch (error) {
    if (!(error instanceof GossipError) || error.code !== 'input') throw error;
    throw createRequestError(toProblems(error));
  }
}

/** Creates the error that rejects a request because of these problems. */
export function createRequestError(
  problems: readonly Problem[],
  code = Code.InvalidArgument,
): ConnectError {
  const details = problems.map((value) => ({ desc: ProblemSchema, value }));
  return new ConnectError(problems.map(asText).join('\n'), code, undefined, details);
}

function asText({ file, line, field, text }: Problem): string {
  const place = line === 0 ? file : `${file}, line ${line}`;
  return [place, field, text].filter((part) => part !== '').join(': ');
}

/**
 * Returns the files of a request as plain objects. Throws ConnectError if there are too many files, they are too large,
 * or a name is invalid.
 */
export function checkedFiles(files: readonly UploadedFile[]): NamedBytes[] {
  const problems = fileProblems(files);
  if (problems.length > 0) throw createRequestError(problems);
  try {
    return files.map(({ name, content, reading = {} }) => ({
      name,
      content,
      reading: parseReadingTexts(reading, name),
    }));
  } catch (error) {
    if (!(error instanceof GossipError)) throw error;
    throw createRequestError(toProblems(error));
  }
}

/** Returns what was prepared. If the preparation found problems, throws a ConnectError that lists them. */
export function accepted<Result extends Preparation<object>>(
  preparation: Result,
): Exclude<Result, { problems: unknown }> {
  if ('problems' in preparation) throw createRequestError(preparation.problems);
  return preparation as Exclude<Result, { problems: unknown }>;
}
