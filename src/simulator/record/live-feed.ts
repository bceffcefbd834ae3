/**
 * The feed through which `gossip serve` shows a live run in progress. About once a second, the runner stores the newly
 * recorded trace events (facts) in a hidden file next to the result folders. Such a file is called a piece. It holds
 * one line of JSON, followed by the facts as little-endian doubles.
 *
 * The runner removes all pieces when the run ends. Feeds are not results, and only `gossip serve` reads them.
 */
import pMap from 'p-map';
import * as z from 'zod';
import { type Cache, createCache } from '../../base/runtime/cache.ts';
import type { Storage } from '../../storage/storage.ts';
import { MAX_FACTS, type TraceSoFar, WIDTH } from '../engine/live/trace.ts';
import { MAX_LIVE_HOSTS, MAX_TIME_MICROS } from '../model/time/settings.ts';
import type { RunPlace } from '../results/layout.ts';

const PREFIX = '.live.';
/**
 * `PIECE_INTERVAL_MS` is the minimum interval between pieces. If a feed's latest piece is older than `STALE_AFTER_MS`,
 * its runner is presumed dead.
 */
const PIECE_INTERVAL_MS = 1000;
const STALE_AFTER_MS = 15_000;

const count = z.int().min(0);
const latencies = z.array(z.int().min(0).max(MAX_TIME_MICROS)).max(MAX_LIVE_HOSTS);
const head = z.object({
  folder: z.string(),
  graph: z.string(),
  execution: count,
  run: count,
  hosts: z
    .array(z.object({ first: count, end: count, latencies }))
    .max(MAX_LIVE_HOSTS)
    .refine((hosts) => hosts.every((host) => host.latencies.length === hosts.length)),
  until: z.number(),
  /** When the piece was written, in milliseconds since the Unix epoch. */
  written: z.number(),
});

/** Identifies a live run in progress. */
export type RunInProgress = Pick<RunPlace, 'folder' | 'graph' | 'execution' | 'run'>;

/** Writes the feed of one run at a time. It never throws, because a problem with the feed must not fail the run. */
export interface LiveFeed {
  /**
   * Stores the new part of a run's trace, unless the last piece was written too recently. If `soFar` returns a
   * different `facts` array than before, a new feed is started.
   */
  add(run: RunInProgress, soFar: () => TraceSoFar): void;
  /** Removes the feed, and any pieces that killed runners of the same simulation left behind. */
  clear(): Promise<void>;
}

/** Creates a feed writer. It stores nothing until `add` is called. */
export function createLiveFeed(storage: Storage): LiveFeed {
  let feed: {
    folder: string;
    facts: TraceSoFar['facts'];
    id: number;
    pieces: number;
    taken: number;
  } | null = null;
  let writing: Promise<void> | null = null;
  let last = -Infinity;

  async function write(
    { folder, graph, execution, run }: RunInProgress,
    { facts, hosts, until }: TraceSoFar,
  ) {
    // The run is complete and its trace is about to be stored, so no more pieces are needed.
    if (until === Infinity) return;
    if (feed?.facts !== facts) feed = { folder, facts, id: Date.now(), pieces: 0, taken: 0 };
    const current = feed;
    const line = JSON.stringify({
      folder,
      graph,
      execution,
      run,
      hosts,
      until,
      written: Date.now(),
    });
    const numbers = facts
      .slice(current.taken)
      .map((array) => Buffer.from(array.buffer, array.byteOffset, array.byteLength));
    const key = `${PREFIX}${folder}.${current.id}.${`${current.pieces}`.padStart(7, '0')}`;
    await storage.put(key, Buffer.concat([Buffer.from(`${line}\n`), ...numbers]));
    current.pieces++;
    current.taken += numbers.length;
  }

  return {
    add(run, soFar) {
      if (writing !== null || performance.now() - last < PIECE_INTERVAL_MS) return;
      last = performance.now();
      writing = write(run, soFar())
        .catch(() => {})
        .finally(() => {
          writing = null;
        });
    },
    async clear() {
      await writing;
      if (feed === null) return;
      const prefix = `${PREFIX}${feed.folder}.`;
      feed = null;
      await Array.fromAsync(storage.list(prefix))
        .then((keys) => pMap(keys, (key) => storage.remove(key), { concurrency: 8 }))
        .catch(() => {});
    },
  };
}

/** Reads the feeds in a storage. Feeds that are stale, damaged or being removed are treated as absent. */
export interface FeedReader {
  /**
   * Returns the runs in progress, or an empty list if the storage fails. Calls within half a second share one listing.
   */
  list(): Promise<RunInProgress[]>;
  /** Returns a run's trace so far, or null if the run is not in progress. */
  read(run: RunInProgress): Promise<TraceSoFar | null>;
}

type Piece = Partial<{ head: z.infer<typeof head>; facts: Float64Array }>;

/** Creates a reader that caches pieces, so that each is read only once. */
export function createFeedReader(storage: Storage): FeedReader {
  const pieces: Cache<Piece> = createCache({
    most: MAX_FACTS * WIDTH,
    sizeOf: ({ facts }) => 100 + (facts?.length ?? 0),
    age: 40 * STALE_AFTER_MS,
  });
  const loadPiece = (key: string) =>
    pieces.get(key, async () => parsePiece(await storage.get(key)));

  /** Returns the latest feed of each simulation, unless it is stale. */
  async function feeds(prefix: string) {
    const keys = await Array.fromAsync(storage.list(PREFIX + prefix));
    const byFeed = Map.groupBy(keys, (key) => key.replace(/\.\d+$/, ''));
    const latest = new Map(
      [...byFeed].map(([feed, feedKeys]) => [feed.replace(/\.\d+$/, ''), feedKeys]),
    );
    const found = await pMap(
      latest.values(),
      async (keys) => ({ keys, ...(await loadPiece(keys.at(-1)!)) }),
      { concurrency: 8 },
    );
    return found.flatMap(({ keys, head }) =>
      head && Date.now() - head.written < STALE_AFTER_MS ? { keys, head } : [],
    );
  }

  const listings = createCache<RunInProgress[]>({
    most: 1,
    sizeOf: () => 1,
    age: PIECE_INTERVAL_MS / 2,
  });
  const runs = async () =>
    (await feeds('')).map(({ head: { folder, graph, execution, run } }) => ({
      folder,
      graph,
      execution,
      run,
    }));

  return {
    list: () => listings.get('', runs).catch(() => []),
    async read({ folder, graph, execution, run }) {
      const feed = (await feeds(`${folder}.`)).find(
        ({ head }) => head.graph === graph && head.execution === execution && head.run === run,
      );
      if (
        feed === undefined ||
        Number(feed.keys.at(-1)!.split('.').at(-1)) !== feed.keys.length - 1
      )
        return null;
      const facts = (await pMap(feed.keys, loadPiece, { concurrency: 8 })).map(
        (piece) => piece.facts,
      );
      return facts.every((piece) => piece !== undefined) ? { ...feed.head, facts } : null;
    },
  };
}

function parsePiece(bytes: Uint8Array | null): Piece {
  const end = bytes?.indexOf(10) ?? -1;
  if (bytes === null || end === -1 || (bytes.length - end - 1) % (8 * WIDTH) !== 0) return {};
  try {
    const line = JSON.parse(new TextDecoder().decode(bytes.subarray(0, end)));
    return {
      head: head.parse(line),
      facts: new Float64Array(new Uint8Array(bytes.subarray(end + 1)).buffer),
    };
  } catch {
    return {};
  }
}
