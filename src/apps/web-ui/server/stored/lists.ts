import type { MessageInitShape } from '@bufbuild/protobuf';
import * as z from 'zod';
import { findSimulations } from '../../../../analysis/results/index.ts';
import type {
  ListRunsRequest,
  ListRunsResponseSchema,
  ListSimulationsRequest,
  ListSimulationsResponseSchema,
} from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { createCache } from '../../../../base/runtime/cache.ts';
import { tryParseJson } from '../../../../base/schema/record.ts';
import type { PartialRunRow } from '../../../../simulator/results/index.ts';
import { compareKeys, type Storage } from '../../../../storage/index.ts';
import { checkGraphExists, type FindSimulation } from './find.ts';
import { listTimedOutcomes, runMessage, simulationMessage, wellFormed } from './messages.ts';
import type { LoadRows } from './rows.ts';
import { invalid } from './rpc-errors.ts';
import { listSearches } from './searches.ts';

type Page = MessageInitShape<typeof ListSimulationsResponseSchema>;

const DEFAULT_SIMULATIONS_PER_PAGE = 200;
const MAX_SIMULATIONS_PER_PAGE = 1000;
/** How long a page of the list stays cached, in milliseconds. */
const CACHE_TTL_MS = 500;
const MAX_CACHED = 4;
const ALL = { folder: null, simulations: null, algorithms: null };

/**
 * Implements SimulationService.listSimulations.
 *
 * @param ended returns the number of jobs that have ended. A change in this number invalidates the cache.
 */
export function listSimulations(storage: Storage, ended: () => number) {
  const pages = createCache<Page>({ most: MAX_CACHED, sizeOf: () => 1, age: CACHE_TTL_MS });
  return async (request: ListSimulationsRequest): Promise<Page> => {
    const size = pageSize(request.pageSize, DEFAULT_SIMULATIONS_PER_PAGE, MAX_SIMULATIONS_PER_PAGE);
    const [after] = parsePageToken(request.pageToken, z.tuple([z.string()])) ?? [null];
    return pages.get(JSON.stringify([ended(), size, after]), () => pageAfter(storage, after, size));
  };
}

async function pageAfter(storage: Storage, after: string | null, size: number): Promise<Page> {
  const found: ReturnType<typeof simulationMessage>[] = [];
  const problems: string[] = [];
  const rest = { ...storage, folders: () => foldersAfter(storage, after) };
  let nextPageToken = '';
  for await (const simulation of findSimulations(rest, ALL, addProblem)) {
    if (found.length === size) {
      nextPageToken = pageToken([found.at(-1)!.folder!]);
      break;
    }
    found.push(simulationMessage(simulation));
  }
  // A search is stored before its finalists, so reading it after them leaves none unmarked.
  const searches = await listSearches(storage, after === null ? addProblem : undefined);
  const marked = found.map((message) => {
    const own = searches.filter(({ folders }) => folders.includes(message.folder!));
    const search = own.find(({ answer }) => answer !== null) ?? own.at(0);
    return { ...message, search: search?.id, isSearchUnfinished: search?.answer === null };
  });
  const timed = marked.filter(({ isTimed }) => isTimed);
  const simulations = marked.filter(({ isTimed }) => !isTimed);
  return { simulations, timed, problems, inTime: timed.length, nextPageToken };

  function addProblem({ message }: Error) {
    problems.push(wellFormed(message));
  }
}

async function* foldersAfter(storage: Storage, after: string | null): AsyncGenerator<string> {
  for await (const folder of storage.folders('')) {
    if (after === null || compareKeys(folder, after) > 0) yield folder;
  }
}

const DEFAULT_RUNS_PER_PAGE = 1000;
const MAX_RUNS_PER_PAGE = 10_000;
/** The content of a ListRuns page token: the graph, execution and run number of the last run on the previous page. */
const PLACE = z.tuple([z.string(), z.int().min(1), z.int().min(1)]);

/** Implements SimulationService.listRuns. */
export function listRuns(find: FindSimulation, loadRows: LoadRows) {
  return async (
    request: ListRunsRequest,
  ): Promise<MessageInitShape<typeof ListRunsResponseSchema>> => {
    const size = pageSize(request.pageSize, DEFAULT_RUNS_PER_PAGE, MAX_RUNS_PER_PAGE);
    const place = parsePageToken(request.pageToken, PLACE);
    const simulation = await find(request.folder);
    if (request.graph !== '') checkGraphExists(simulation, request.graph);
    const timedOutcomes = listTimedOutcomes(simulation);
    const isAfter = filterAfter(simulation.graphs, place);
    const runs: ReturnType<typeof runMessage>[] = [];
    let last: PartialRunRow | null = null;
    for await (const row of loadRows(simulation, request.graph || null)) {
      if (request.execution !== 0 && row.execution !== request.execution) continue;
      if (!isAfter(row)) continue;
      if (runs.length === size) {
        return { runs, nextPageToken: pageToken([last!.graph, last!.execution, last!.run]) };
      }
      runs.push(runMessage(row, timedOutcomes));
      last = row;
    }
    return { runs };
  };
}

/**
 * Returns a filter that accepts the runs that come after `place` in the sort order. Unlike a numeric offset, this
 * cursor does not produce duplicates when new runs finish between two requests.
 */
function filterAfter(graphs: readonly string[], place: z.infer<typeof PLACE> | null) {
  if (place === null) return () => true;
  const [graph, execution, run] = place;
  const order = new Map(graphs.map((name, index) => [name, index]));
  const graphIndex = (name: string) => order.get(name) ?? -1;
  return (row: PartialRunRow) =>
    (graphIndex(row.graph) - graphIndex(graph) || row.execution - execution || row.run - run) > 0;
}

const MAX_TOKEN_LENGTH = 4000;

/** Encodes the position of a page's last item as an opaque token. */
function pageToken(place: readonly (string | number)[]): string {
  return Buffer.from(JSON.stringify(place)).toString('base64url');
}

/**
 * Decodes a page token into the position of the previous page's last item. Returns null for the first page. Throws
 * ConnectError if the token is invalid.
 */
function parsePageToken<T>(token: string, schema: z.ZodType<T>): T | null {
  if (token === '') return null;
  const text = token.length > MAX_TOKEN_LENGTH ? '' : Buffer.from(token, 'base64url').toString();
  const result = schema.safeParse(tryParseJson(text));
  if (result.success) return result.data;
  throw invalid(
    'page_token: invalid token. Use next_page_token of the previous response; leave it empty for the first page',
  );
}

/** Returns the requested page size, or `defaultSize` for 0. Throws ConnectError if it is larger than `max`. */
function pageSize(requested: number, defaultSize: number, max: number): number {
  if (requested > max) throw invalid(`page_size: ${requested} is too large. Use 0 to ${max}`);
  return requested === 0 ? defaultSize : requested;
}
