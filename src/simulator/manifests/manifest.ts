import * as z from 'zod';
import { inputError } from '../../base/errors/index.ts';
import { MAX_IMPORTS } from '../../base/plugins/hashes.ts';
import { createListSchema, createMapSchema } from '../../base/schema/index.ts';
import { sizeInBytes } from '../../base/schema/units.ts';
import { decodeText } from '../../base/text/index.ts';
import { originSpec, type Reading, readingSpec } from '../../graph/formats/index.ts';
import { KNOWLEDGE_LEVELS } from '../../strategies/describe-strategy.ts';
import { listAlgorithmNames, parseAlgorithmName } from '../../strategies/index.ts';
import { findBuiltIn } from '../model/protocols/protocols.ts';
import {
  storeDescription,
  storedDescriptionSchema,
} from '../model/protocols/stored-description.ts';
import { simulationSpec } from '../model/settings.ts';
import { SEGMENT_BYTES } from '../model/time/congestion.ts';
import { RUN_GRAPH_VERSION } from '../model/time/run-graph.ts';
import type { Connection } from '../networks/connection.ts';
import { missingCorrections } from '../plan/rules.ts';
import type { TimedKind } from '../record/timed-outcomes.ts';

/** Maximum size of a manifest, in bytes. Large enough for the community assignments of ten million nodes. */
export const MAX_MANIFEST_BYTES = 64 * 2 ** 20;
/**
 * Limits on the number of JSON values in a whole manifest and in its spec. Validating far larger documents would take
 * minutes and gigabytes of memory.
 */
const MAX_VALUES = 2_000_000;
const MAX_SPEC_VALUES = 200_000;

/**
 * How this version draws GIF and PNG pictures. Raise it whenever their bytes change, because stored pictures are only
 * compared with those in the same style.
 */
export const PICTURE_STYLE = 4;

/** A name that is also used for folders and files. */
const name = z.string().regex(/^[a-z0-9][a-z0-9.-]{0,252}$/, 'it must be a name');
const sha256 = z.string().regex(/^[0-9a-f]{64}$/, 'it must be a SHA-256 in hex');

/** The fields that every manifest format starts with. */
const identity = {
  /** Versions of the program that wrote the manifest. */
  versions: z.strictObject({ gossip: z.string(), louvain: z.string() }),
  simulation: name,
  id: z.string().regex(/^[0-9a-f]{8}$/, 'it must be 8 hex digits'),
  /**
   * The local time when the simulation first started, as YYYY-MM-DD-HH-MM-SS. All of its stored objects use this
   * timestamp.
   */
  timestamp: z.string().regex(/^\d{4}(-\d\d){5}$/, 'it must be YYYY-MM-DD-HH-MM-SS'),
  seed: z.int().min(0),
  schedule: z.string(),
};

const MAX_PATH_LENGTH = 4096;

/** Maximum length of the name of a table's file in a manifest. */
export const MAX_FILE_NAME_LENGTH = 255;
const fileName = z.string().max(MAX_FILE_NAME_LENGTH).optional();
/** The names of the files that the latency table and the node table were read from. They are informational. */
export const tableFilesSchema = z.strictObject({ latency: fileName, nodeTable: fileName });

const code = z.strictObject({
  file: z.string(),
  sha256,
  /** See `CodeHashes.imports`. Always absent in manifests from earlier versions, which did not record imports. */
  imports: createMapSchema(MAX_PATH_LENGTH, sha256, MAX_IMPORTS).optional(),
});

const executionFields = {
  spec: simulationSpec,
  executions: createListSchema(z.record(z.string(), z.union([z.number(), z.string()]))),
  /** The file of a custom strategy; null for a built-in one. */
  strategy: code
    .extend({
      /** What a node must know, for readers that may not load the strategy. Earlier versions did not record it. */
      knows: z.enum(KNOWLEDGE_LEVELS).optional(),
    })
    .nullable(),
  /** The file of a custom protocol; absent for a built-in one. */
  protocol: code.extend({ isExecutable: z.literal(true).optional() }).optional(),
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
  /** Number of decimal places that measures are rounded to; null for full precision. */
  measureDecimals: z.int().nullable(),
  /** Each node's community, in node order and separated by spaces; null if communities are neither used nor planted. */
  communities: z.string().nullable(),
  /**
   * Number of sampled source nodes (pivots) from which betweenness is estimated; null if betweenness is exact or not
   * used.
   */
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
  hasDeadline: z.literal(true).optional(),
  hasLeaves: z.literal(true).optional(),
  hasForgetting: z.literal(true).optional(),
  hasReturns: z.literal(true).optional(),
  kinds: z.array(column).max(1000),
  counters: createMapSchema(200, z.string(), 1000),
  peakCounters: z.array(z.string()).max(1000).readonly().optional(),
  description: storedDescriptionSchema.optional(),
  addedOutcomes: z.array(column).max(1000).optional(),
});

/** Format 1, the oldest manifest format. Each run is stored in separate objects, and no convergence curve is stored. */
const format1 = z.strictObject({
  format: z.literal(1),
  ...identity,
  history: z.enum(['rounds', 'changes', 'none']),
  ...executionFields,
  graphs: createListSchema(z.strictObject({ ...graph, ...measured })),
});

const format2 = z
  .strictObject({
    format: z.literal(2),
    /** The earliest revision of the simulation rules that reproduces these runs. See rules.ts. */
    rules: z.int().min(1),
    /**
     * Whether runs stop when nodes are permanently cut off. Absent if nodes cannot be permanently cut off in this
     * simulation, or if runs with such nodes continue until `maxRounds`.
     */
    endsCutOff: z.literal(true).optional(),
    /** Set if each run draws its own edges: the version of `drawRunGraph`. `graphs` then has the graph of the first run. */
    runGraphs: z.literal(RUN_GRAPH_VERSION).optional(),
    /** Whether a datagram that UDP cannot carry fails a run. Earlier versions had no such limit, even with an MTU. */
    limitsDatagrams: z.literal(true).optional(),
    /** Absent without complex memory, and if its weights underflow, as they did in earlier versions. */
    rescalesWeights: z.literal(true).optional(),
    /** See `countEarlierRounds`. Absent if nodes learn nothing in them. Readers cannot load a custom strategy to tell whether it learns. */
    earlierRounds: z.int().min(1).optional(),
    /** The outcomes in rounds that earlier versions did not record for such a simulation; absent if there are none. */
    addedOutcomes: z.array(column).max(1000).optional(),
    /** See `PICTURE_STYLE`. Absent if the simulation has no pictures, or pictures in style 1. */
    pictureStyle: z.int().min(2).optional(),
    /**
     * Determines the result columns of a timed simulation, so that results can be read without the protocol's code.
     * Absent for round-based simulations.
     */
    timedKind: timedKind.optional(),
    ...identity,
    history: z.enum(['rounds', 'changes', 'summaries', 'none']),
    /**
     * How many runs on the same graph are stored together in one object. Null if each run is stored in separate
     * objects, as in the original Python implementation.
     */
    runsPerBlock: z.int().min(1).nullable(),
    ...executionFields,
    tableFiles: tableFilesSchema.optional(),
    // The order of the fields matters, because rerunning a simulation writes the parsed manifest back.
    graphs: createListSchema(
      z.strictObject({
        ...graph,
        /** The user's options for reading the file; absent if everything was detected from its content. */
        reading: (readingSpec as z.ZodType<Reading>).optional(),
        /**
         * The graph family and the parameters that the graph was generated from, if known. They are informational: only
         * the hash identifies the graph.
         */
        origin: originSpec.optional(),
        /** How the graph was derived from a disconnected graph; absent if the input graph was simulated unchanged. */
        connection: connection.optional(),
        /** The numeric node attributes that the runs use; absent if there are none. */
        attributes: createListSchema(z.string()).optional(),
        /** The edge attributes that the runs use; absent if there are none. */
        edgeAttributes: createListSchema(z.string()).optional(),
        /** The hash of each of `attributes`, then of each of `edgeAttributes`. Earlier versions did not record them. */
        attributeHashes: createListSchema(sha256).optional(),
        /**
         * The graph's hash without its edge attributes, and without the node attributes that supply latencies, upload
         * rates and node selections. Present only if the runs use such attributes. Comparisons use this hash to match
         * the graph across simulations.
         */
        unweightedSha256: sha256.optional(),
        ...measured,
        /** The kind of start values. */
        start: z.enum(['values', 'numbers', 'random', 'source']),
        /**
         * The start values, if they came from a table or a node attribute. They are in node order and separated by
         * spaces.
         */
        values: z.string().optional(),
      }),
    ),
  })
  .refine(({ history, runsPerBlock }) => history === 'none' || runsPerBlock === null, {
    path: ['runsPerBlock'],
    error: 'it must be null if the simulation stores histories',
  })
  .refine(({ timedKind, runsPerBlock }) => timedKind === undefined || runsPerBlock !== null, {
    path: ['runsPerBlock'],
    error: 'it must be a number in a timed simulation',
  });

const manifest = z
  .discriminatedUnion('format', [format1, format2])
  .refine(
    ({ strategy, spec }) => strategy === null || isAlgorithmFile(strategy.file, spec.algorithm),
    {
      path: ['strategy', 'file'],
      error: 'it must be named after the algorithm',
    },
  )
  .refine(
    ({ protocol, spec }) =>
      protocol === undefined ||
      spec.protocol?.split('+').includes(parsePluginName(protocol.file, protocol.isExecutable)!),
    {
      path: ['protocol', 'file'],
      error: 'it must be named after the protocol',
    },
  );

/** The description of a simulation. All of the simulation's stored objects are a pure function of its manifest. */
export type Manifest = Readonly<z.infer<typeof manifest>>;

/** Returns a manifest as text. */
export function manifestText(manifest: Manifest): string {
  return JSON.stringify(manifest, null, 2);
}

/**
 * Parses a manifest.
 *
 * @param place the name of the manifest in messages
 * @throws GossipError `input` that names the invalid field
 */
export function parseManifest(bytes: Uint8Array, place: string): Manifest {
  const refuse = (why: string, cause?: unknown) =>
    inputError(`${place} is not a manifest: ${why}`, { cause });
  const tooMuch = 'it is larger, or has more values, than a manifest may have';
  if (bytes.length > MAX_MANIFEST_BYTES || hasMoreValuesThan(bytes, MAX_VALUES))
    throw refuse(tooMuch);
  const text = decodeText(place, bytes);
  let json: { readonly spec?: unknown } | null;
  let spec: string;
  try {
    json = JSON.parse(text);
    spec = JSON.stringify(json?.spec ?? null);
  } catch (error) {
    throw refuse((error as Error).message, error);
  }
  if (hasMoreValuesThan(Buffer.from(spec), MAX_SPEC_VALUES)) throw refuse(tooMuch);
  const result = manifest.safeParse(json);
  if (result.success) return result.data;
  const { path, message } = result.error.issues[0];
  throw inputError(
    `${place} is not a valid manifest for this version of Gossip: ${path.join('.')}: ${message}`,
  );
}

/**
 * Checks, without parsing, whether a JSON document has more than `max` values. It counts commas, `[` and `{`, because
 * each value except the first follows one of them.
 */
function hasMoreValuesThan(json: Uint8Array, max: number): boolean {
  let left = max;
  for (const sign of [0x2c, 0x5b, 0x7b]) {
    for (let at = json.indexOf(sign); at >= 0; at = json.indexOf(sign, at + 1)) {
      if (--left < 0) return true;
    }
  }
  return false;
}

/** Checks whether a POSIX or Windows path names the strategy file of an algorithm. */
function isAlgorithmFile(file: string, algorithm: string): boolean {
  const name = parsePluginName(file);
  return name !== null && listAlgorithmNames(name).includes(algorithm);
}

/** Returns the base name of a file with custom code, without its extension; null if the file name is invalid. */
export function parsePluginName(file: string, isExecutable = false): string | null {
  if (isExecutable) return /(?:^|\/)([a-z][a-z0-9_-]*)(?:\.\w+)?$/.exec(file)?.[1] ?? null;
  return /(?:^|[/\\])([a-z][a-z0-9_-]*)\.(?:ts|js|mjs|wasm)$/.exec(file)?.[1] ?? null;
}

/** Returns how a graph in a manifest was derived from a disconnected graph; null if it was simulated unchanged. */
export function connectionOf(graph: Manifest['graphs'][number]): Connection | null {
  return ('connection' in graph && graph.connection) || null;
}

/** Returns the revision of the simulation rules that a manifest's runs follow. */
export function rulesOf(manifest: Manifest): number {
  return manifest.format === 1 ? 1 : manifest.rules;
}

/**
 * Returns a warning if a stored simulation was recorded before Gossip received a correction that would change the
 * simulation's results. Returns null if the results are up to date.
 */
export function describeOutdated(manifest: Manifest): string | null {
  const problems = missingCorrections(manifest, rulesOf(manifest)).map(({ problem }) => problem);
  const { streams, itemSize = '0B' } = manifest.spec;
  const lacksWindow =
    timedKindOf(manifest)?.isBroadcast &&
    streams === undefined &&
    sizeInBytes(itemSize) > SEGMENT_BYTES;
  const reasons = [
    problems.length > 0 && `with rules ${rulesOf(manifest)}: ${problems.join(', and ')}`,
    lacksWindow &&
      `before congestion windows were simulated for streams, and such a window can slow down items of ${itemSize}`,
  ].filter(Boolean);
  if (reasons.length === 0) return null;
  return `${manifest.simulation}-${manifest.id} was recorded ${reasons.join('; and ')}. For up-to-date results, repeat the original command instead of using gossip run --from`;
}

/** Checks whether a manifest's runs stop when nodes are permanently cut off. */
export function endsCutOff(manifest: Manifest): boolean {
  return manifest.format !== 1 && manifest.endsCutOff === true;
}

/** Returns how each run of a manifest draws its own edges, or undefined if the runs share their graph. */
export function runGraphsOf(manifest: Manifest): typeof RUN_GRAPH_VERSION | undefined {
  return manifest.format === 1 ? undefined : manifest.runGraphs;
}

/** Whether a manifest's runs have complex memory whose weights are not rescaled before they underflow. */
export function hasUnderflow(manifest: Manifest): boolean {
  const { memory } = parseAlgorithmName(manifest.spec.algorithm);
  return memory === 'complex' && !('rescalesWeights' in manifest);
}

/** Whether a simulation with pictures was started by a version that draws them differently. */
export function hasOtherPictureStyle(manifest: Manifest): boolean {
  const style = manifest.format === 1 ? undefined : manifest.pictureStyle;
  return manifest.spec.visualize && style !== PICTURE_STYLE;
}

/**
 * Returns the `TimedKind` of a timed simulation, which determines its outcome columns. Returns undefined for a
 * round-based simulation or a null manifest.
 */
export function timedKindOf(manifest: Manifest | null): TimedKind | undefined {
  return manifest?.format === 2 ? manifest.timedKind : undefined;
}

/** Like `timedKindOf`, but adds the description of the built-in protocol if the manifest has no description. */
export function resolveDescribedKind(manifest: Manifest | null): TimedKind | undefined {
  const kind = timedKindOf(manifest);
  if (!kind?.isBroadcast || kind.description !== undefined) return kind;
  const { spec, protocol: custom } = manifest!;
  // If a protocol was passed to the library as an object, there is no file named after the protocol. In that case, take
  // the protocol's name from the end of `custom.file`, after the last dot.
  const customName =
    custom &&
    (parsePluginName(custom.file, custom.isExecutable) ?? custom.file.replace(/.*\./s, ''));
  const protocol = findBuiltIn(spec.protocol!, customName);
  return { ...kind, description: protocol && storeDescription(protocol, spec.preset) };
}

/**
 * Returns how many runs on the same graph are stored together in one object; null if each run is stored in separate
 * objects.
 */
export function runsPerBlockOf(manifest: Manifest): number | null {
  return manifest.format === 1 ? null : manifest.runsPerBlock;
}
