import { z } from 'zod';
import { inputError } from '../../base/errors/index.ts';
import { MAX_IMPORTS } from '../../base/plugins/hashes.ts';
import { listOf, mapOf } from '../../base/schema/index.ts';
import { amountOf } from '../../base/schema/units.ts';
import { originSpec, type Reading, readingSpec } from '../../graph/formats/index.ts';
import { findBuiltIn } from '../../model/protocols/protocols.ts';
import {
  storeDescription,
  storedDescriptionSchema,
} from '../../model/protocols/stored-description.ts';
import { simulationSpec } from '../../model/settings.ts';
import { namesOf } from '../../model/strategies/index.ts';
import { SEGMENT_BYTES } from '../../model/time/congestion.ts';
import type { TimedKind } from '../record/timed-outcomes.ts';
import type { Connection } from './graphs/connection.ts';
import { missingCorrections } from './rules.ts';

/** Maximum size of a manifest, in bytes. The communities of ten million nodes fit. */
export const LARGEST_MANIFEST = 64 * 2 ** 20;
/** Maximum number of values in a manifest, and in its spec. Checking many more would take minutes and gigabytes. */
const MOST_VALUES = 2_000_000;
const MOST_IN_SPEC = 200_000;

/** A name that is also used for folders and files. */
const name = z.string().regex(/^[a-z0-9][a-z0-9.-]{0,252}$/, 'it must be a name');
const sha256 = z.string().regex(/^[0-9a-f]{64}$/, 'it must be a SHA-256 in hex');

/** The first fields of all formats. */
const identity = {
  /** Versions of the program that wrote the manifest. */
  versions: z.strictObject({ gossip: z.string(), louvain: z.string() }),
  simulation: name,
  id: z.string().regex(/^[0-9a-f]{8}$/, 'it must be 8 hex digits'),
  /** When the simulation first started, in local time, as in all its objects: YYYY-MM-DD-HH-MM-SS. */
  timestamp: z.string().regex(/^\d{4}(-\d\d){5}$/, 'it must be YYYY-MM-DD-HH-MM-SS'),
  seed: z.int().min(0),
  schedule: z.string(),
};

const MAX_PATH_LENGTH = 4096;

const code = z.strictObject({
  file: z.string(),
  sha256,
  /** CodeHashes.imports. Also absent if an earlier version, which did not record them, wrote the manifest. */
  imports: mapOf(MAX_PATH_LENGTH, sha256, MAX_IMPORTS).optional(),
});

const played = {
  spec: simulationSpec,
  executions: listOf(z.record(z.string(), z.union([z.number(), z.string()]))),
  /** The file of a custom strategy; null for a built-in one. */
  strategy: code.nullable(),
  /** The file of a custom protocol; absent for a built-in one. */
  protocol: code.optional(),
};

/** The fields that identify a graph. */
const graph = {
  name,
  file: z.string(),
  sha256: z.string(),
  nodes: z.int(),
  edges: z.int(),
};

const measured = {
  /** Decimals that measures are rounded to; null: full precision. */
  measureDecimals: z.int().nullable(),
  /** Each node's community, in the order of the nodes, separated by blanks; null if none are used or planted. */
  communities: z.string().nullable(),
  /** Number of pivots for the estimate of betweenness; null if it is exact or not used. */
  betweennessSample: z.int().nullable(),
};

const connection = z.strictObject({
  played: z.enum(['largest', 'source', 'joined']),
  parts: z.int().min(2),
  leftOutNodes: z.int().min(0),
  addedEdges: z.int().min(0),
}) satisfies z.ZodType<Connection>;

const column = z.string().min(1).max(200);

const timedKind: z.ZodType<TimedKind> = z.strictObject({
  isBroadcast: z.boolean(),
  isMean: z.boolean(),
  hasRegions: z.boolean(),
  views: z.enum(['full', 'partial']).optional(),
  isWithoutItems: z.literal(true).optional(),
  isLive: z.literal(true).optional(),
  hasBacklog: z.literal(true).optional(),
  hasUpdates: z.literal(true).optional(),
  addedOutcomes: z.array(column).max(1000).optional(),
  kinds: z.array(column).max(1000),
  counters: mapOf(200, z.string(), 1000),
  description: storedDescriptionSchema.optional(),
});

/** The first format. Each run has its own objects and no curve. */
const format1 = z.strictObject({
  format: z.literal(1),
  ...identity,
  history: z.enum(['rounds', 'changes', 'none']),
  ...played,
  graphs: listOf(z.strictObject({ ...graph, ...measured })),
});

const format2 = z
  .strictObject({
    format: z.literal(2),
    /** The lowest revision of the rules that gives its runs: see rules.ts. */
    rules: z.int().min(1),
    /** Whether its runs end when they are cut off. Absent if they cannot be, or if they then go on to maxRounds. */
    endsCutOff: z.literal(true).optional(),
    /** What decides the columns of runs in time, so that reading them needs no code. Absent in rounds. */
    timedKind: timedKind.optional(),
    ...identity,
    history: z.enum(['rounds', 'changes', 'summaries', 'none']),
    /** Number of runs on a graph per object; null if each run has its own objects, as in the published system. */
    runsPerBlock: z.int().min(1).nullable(),
    ...played,
    // The order of the fields matters, because a repetition writes the parsed manifest again.
    graphs: listOf(
      z.strictObject({
        ...graph,
        /** How the user asked to read the file; absent if all was found from its content. */
        reading: (readingSpec as z.ZodType<Reading>).optional(),
        /** The family and parameters that the graph was generated from, if known. Only the hash identifies the graph. */
        origin: originSpec.optional(),
        /** How it was made of a graph in several parts; absent if that was played as it is. */
        connection: connection.optional(),
        /** The numeric node attributes that its runs use; absent: none. */
        attributes: listOf(z.string()).optional(),
        /** The same for edge attributes. */
        edgeAttributes: listOf(z.string()).optional(),
        /** With edge attributes or latencies from the graph, its hash without them, by which its runs are compared with others. */
        unweightedSha256: sha256.optional(),
        ...measured,
        /** The kind of start values. */
        start: z.enum(['values', 'numbers', 'random', 'source']),
        /** The start values from a table or a node attribute, in the order of the nodes, separated by blanks. */
        values: z.string().optional(),
      }),
    ),
  })
  .refine(({ history, runsPerBlock }) => history === 'none' || runsPerBlock === null, {
    path: ['runsPerBlock'],
    error: 'it must be null if there are histories',
  })
  .refine(({ timedKind, runsPerBlock }) => timedKind === undefined || runsPerBlock !== null, {
    path: ['runsPerBlock'],
    error: 'it must be a number in a simulation in time',
  });

const manifest = z
  .discriminatedUnion('format', [format1, format2])
  .refine(({ strategy, spec }) => strategy === null || isFileOf(strategy.file, spec.algorithm), {
    path: ['strategy', 'file'],
    error: 'it must be named after the algorithm',
  })
  .refine(
    ({ protocol, spec }) =>
      protocol === undefined || spec.protocol?.split('+').includes(nameOf(protocol.file)!),
    {
      path: ['protocol', 'file'],
      error: 'it must be named after the protocol',
    },
  );

/** The description of a simulation. All of its objects are a pure function of the manifest. */
export type Manifest = Readonly<z.infer<typeof manifest>>;

/** Returns a manifest as text. */
export function manifestText(manifest: Manifest): string {
  return JSON.stringify(manifest, null, 2);
}

/**
 * Parses a manifest.
 *
 * @param place the name of the manifest in messages
 * @throws GossipError `input` with the invalid field
 */
export function parseManifest(bytes: Uint8Array, place: string): Manifest {
  const refuse = (why: string, cause?: unknown) =>
    inputError(`${place} is not a manifest: ${why}`, { cause });
  const tooMuch = 'it has more values than any simulation';
  if (bytes.length > LARGEST_MANIFEST || hasMore(bytes, MOST_VALUES)) throw refuse(tooMuch);
  let json: { readonly spec?: unknown } | null;
  let spec: string;
  try {
    json = JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(bytes));
    spec = JSON.stringify(json?.spec ?? null);
  } catch (error) {
    throw refuse((error as Error).message, error);
  }
  if (hasMore(Buffer.from(spec), MOST_IN_SPEC)) throw refuse(tooMuch);
  const result = manifest.safeParse(json);
  if (result.success) return result.data;
  const { path, message } = result.error.issues[0];
  throw inputError(`${place} is not a manifest of this version: ${path.join('.')}: ${message}`);
}

/** Whether a JSON text has more than `most` values. Each value except the first follows one of three characters: , [ { */
function hasMore(json: Uint8Array, most: number): boolean {
  let left = most;
  for (const sign of [0x2c, 0x5b, 0x7b]) {
    for (let at = json.indexOf(sign); at >= 0; at = json.indexOf(sign, at + 1)) {
      if (--left < 0) return true;
    }
  }
  return false;
}

/** Whether a path, of any operating system, is the file of an algorithm's strategy. */
function isFileOf(file: string, algorithm: string): boolean {
  const name = nameOf(file);
  return name !== null && namesOf(name).includes(algorithm);
}

/** Returns the name of a file with custom code, without folders and extension; null if it is invalid. */
export function nameOf(file: string): string | null {
  return /(?:^|[/\\])([a-z][a-z0-9_-]*)\.(?:ts|js|mjs)$/.exec(file)?.[1] ?? null;
}

/** Returns how a graph of a manifest was made of one in several parts; null if it was not. */
export function connectionOf(graph: Manifest['graphs'][number]): Connection | null {
  return ('connection' in graph && graph.connection) || null;
}

/** Returns the version of the rules for a manifest's runs. */
export function rulesOf(manifest: Manifest): number {
  return manifest.format === 1 ? 1 : manifest.rules;
}

/** Says what later versions have corrected of a stored simulation; null if its results are current. */
export function describeOutdated(manifest: Manifest): string | null {
  const problems = missingCorrections(manifest, rulesOf(manifest)).map(({ problem }) => problem);
  const { streams, itemSize = '0B' } = manifest.spec;
  const lacksWindow =
    timedKindOf(manifest)?.isBroadcast &&
    streams === undefined &&
    amountOf(itemSize, 'size')! > SEGMENT_BYTES;
  const reasons = [
    problems.length > 0 && `with rules ${rulesOf(manifest)}: ${problems.join(', and ')}`,
    lacksWindow && `before streams had a congestion window, which can slow items of ${itemSize}`,
  ].filter(Boolean);
  if (reasons.length === 0) return null;
  return `${manifest.simulation}-${manifest.id} was recorded ${reasons.join('; and ')}. For current results, run its command again, without --resume or --from`;
}

/** Checks whether the runs of a manifest end when they are cut off. */
export function endsCutOff(manifest: Manifest): boolean {
  return manifest.format !== 1 && manifest.endsCutOff === true;
}

/** Returns what decides the outcomes of a simulation in time; undefined in rounds, and without a manifest. */
export function timedKindOf(manifest: Manifest | null): TimedKind | undefined {
  return manifest?.format === 2 ? manifest.timedKind : undefined;
}

/** Like `timedKindOf`, with the description of built-in code if the manifest has none. */
export function describedKindOf(manifest: Manifest | null): TimedKind | undefined {
  const kind = timedKindOf(manifest);
  if (!kind?.isBroadcast || kind.description !== undefined) return kind;
  const { spec, protocol: custom } = manifest!;
  // Code that the library got as a value has no file of its name.
  const customName = custom && (nameOf(custom.file) ?? custom.file.replace(/.*\./s, ''));
  const protocol = findBuiltIn(spec.protocol!, customName);
  return { ...kind, description: protocol && storeDescription(protocol, spec.preset) };
}

/** Returns the number of runs on a graph per object; null if each run has its own objects. */
export function runsPerBlockOf(manifest: Manifest): number | null {
  return manifest.format === 1 ? null : manifest.runsPerBlock;
}
