import { createHash } from 'node:crypto';
import { inputError } from '../../../base/errors/index.ts';
import {
  listCustomCode,
  type Manifest,
  parseManifest,
} from '../../../simulator/manifests/index.ts';
import { resolveRowForm } from '../../../simulator/record/describe-runs.ts';
import { readTraceFile } from '../../../simulator/record/trace-file.ts';
import {
  codeObjects,
  isCodeKey,
  parseBlock,
  parseBlockKey,
  parseRunObject,
  parseRunsCsv,
  type RunRow,
  simulationFolder,
} from '../../../simulator/results/index.ts';
import { isSearchKey, parseSearch } from '../searches.ts';
import { runOfKey } from '../stored-run.ts';
import { parseSummary } from '../summary.ts';
import { readArchive } from './archive.ts';
import {
  type ArchivedSimulation,
  createObjectClassifier,
  MAX_BYTES_BY_KIND,
  type ObjectKind,
  runOfObject,
} from './object-kind.ts';

/** Maximum number of objects in an archive. There is a limit because all their keys are kept in memory. */
const MAX_OBJECTS = 2_000_000;

/**
 * Validates the names and sizes of the entries in an archive. Returns the simulation to which all objects in the
 * archive belong.
 *
 * @param maxBytes maximum unpacked size of the archive, in bytes
 * @throws GossipError `input` that names the invalid object
 */
export async function simulationInArchive(
  file: string,
  maxBytes: number,
): Promise<ArchivedSimulation & { readonly keys: readonly string[] }> {
  const sizes = new Map<string, number>();
  let manifest: Manifest | null = null;
  for await (const { key, size, pieces } of readArchive(file, maxBytes)) {
    if (sizes.has(key)) throw inputError(`${file} has ${JSON.stringify(key)} twice`);
    sizes.set(key, size);
    if (sizes.size > MAX_OBJECTS) {
      throw inputError(
        `${file} has more than ${MAX_OBJECTS} files, which is the limit for an archive; copy the folder instead`,
      );
    }
    if (/^[^/]+\/manifest\.json$/.test(key)) {
      checkObjectSize(file, key, size, 'manifest');
      manifest = parseManifest(Buffer.concat(await Array.fromAsync(pieces)), `${file}: ${key}`);
    } else if (!/\.(gif|png|gz)$/.test(key) && !isCodeKey(key)) {
      // Code may be a compiled program. `checkObjects` compares it with the hash in the manifest.
      for await (const piece of pieces) {
        if (piece.includes(0)) throw inputError(`${file}: ${JSON.stringify(key)} is not text`);
      }
    }
  }
  const keys = [...sizes.keys()];
  const ownKeys = keys.filter((key) => !isSearchKey(key));
  const simulation = { ...inferSimulation(file, ownKeys, manifest), keys };
  const classify = createObjectClassifier(simulation);
  for (const [key, size] of sizes) {
    const kind = classify(key);
    if (kind === null) {
      throw inputError(
        `${file}: the entry ${JSON.stringify(key)} does not belong to the simulation ${simulation.name}`,
      );
    }
    checkObjectSize(file, key, size, kind);
    // Without a manifest, a run's summary file is the only record of its settings, so the summary must be present.
    const summary = key.replace('/_gossip/', '/').replace(/_run\.json$/, '_summary.json');
    if (kind === 'run' && manifest === null && !sizes.has(summary)) {
      throw inputError(`${file} has ${JSON.stringify(key)}, but neither ${summary} nor a manifest`);
    }
  }
  return simulation;
}

function checkObjectSize(file: string, key: string, size: number, kind: ObjectKind): void {
  if (size <= MAX_BYTES_BY_KIND[kind]) return;
  throw inputError(
    `${file}: the entry ${JSON.stringify(key)} has ${size} bytes, but the limit for this kind of object is ${MAX_BYTES_BY_KIND[kind]}`,
  );
}

/** Returns the simulation that objects with these keys belong to. */
function inferSimulation(
  file: string,
  keys: readonly string[],
  manifest: Manifest | null,
): ArchivedSimulation {
  const folder = keys[0]?.split('/', 1)[0];
  const outside = keys.find((key) => !key.startsWith(`${folder}/`));
  if (outside !== undefined) {
    throw inputError(
      `${file}: the entry ${JSON.stringify(outside)} is not in the folder ${folder}; an archive must contain a single simulation folder`,
    );
  }
  const name = manifest?.simulation ?? firstRun(keys)?.simulation;
  if (folder === undefined || name === undefined) {
    throw inputError(`${file} contains no simulation: it has neither a manifest nor a run summary`);
  }
  const isItsFolder =
    manifest === null
      ? folder.startsWith(`${name}-`)
      : folder === simulationFolder(name, manifest.id);
  if (isItsFolder) return { folder, name, manifest };
  throw inputError(
    `${file}: the folder in the archive is named ${JSON.stringify(folder)}, but the simulation that it contains belongs in ${JSON.stringify(simulationFolder(name, manifest?.id ?? '…'))}`,
  );
}

function firstRun(keys: readonly string[]) {
  for (const key of keys) {
    const run = runOfKey(key);
    if (run !== null) return run;
  }
  return null;
}

/**
 * Validates the content of an object. `place` names the object in messages. Throws GossipError `input` if the content
 * does not match the object's key.
 */
type Check = (
  bytes: Uint8Array,
  key: string,
  place: string,
  simulation: ArchivedSimulation,
) => unknown;

/**
 * Validators by kind of object: for run records, searches, traces and custom code. The other kinds are not validated, because
 * they are only displayed.
 */
const CHECKS: Readonly<Partial<Record<ObjectKind, Check>>> = {
  run(bytes, key, place, simulation) {
    rejectForeignRuns([parseRunObject(bytes, place, runOfKey(key)!)], place, simulation);
  },
  block(bytes, key, place, simulation) {
    const { repetitions } = simulation.manifest!.spec;
    const form = resolveRowForm(simulation.manifest);
    rejectForeignRuns(
      parseBlock(bytes, parseBlockKey(key)!, repetitions, place, form),
      place,
      simulation,
    );
  },
  runs(bytes, _, place, simulation) {
    rejectForeignRuns(
      parseRunsCsv(bytes, place, resolveRowForm(simulation.manifest)),
      place,
      simulation,
    );
  },
  search(bytes, key, place, { folder }) {
    if (parseSearch(bytes, key, place).folders.includes(folder)) return;
    throw inputError(`${place} is a search that does not have ${folder} as a finalist`);
  },
  summary: (bytes, _, place) => void parseSummary(bytes, place),
  trace: (bytes, key, place, { folder }) =>
    readTraceFile(bytes, place, { folder, ...runOfObject(key) }),
  code(bytes, key, place, { folder, manifest }) {
    const sha256 = createHash('sha256').update(bytes).digest('hex');
    for (const code of listCustomCode(manifest!)) {
      const expected = codeObjects(folder, code).get(key);
      if (expected === undefined || expected === sha256) continue;
      throw inputError(
        `${place} does not match the hash that the manifest records for this ${code.kind}: the file's SHA-256 is ${sha256}`,
      );
    }
  },
};

/**
 * Validates the content of an archive's run records, traces and custom code.
 *
 * @param maxBytes maximum unpacked size of the archive, in bytes
 * @throws GossipError `input` if an object does not match its key or belongs to another simulation. The message names
 * the object.
 */
export async function checkObjects(
  file: string,
  maxBytes: number,
  simulation: ArchivedSimulation,
): Promise<void> {
  const classify = createObjectClassifier(simulation);
  for await (const { key, pieces } of readArchive(file, maxBytes)) {
    const check = CHECKS[classify(key)!];
    if (check === undefined) continue;
    await check(Buffer.concat(await Array.fromAsync(pieces)), key, `${file}: ${key}`, simulation);
  }
}

function rejectForeignRuns(
  rows: Iterable<RunRow>,
  place: string,
  { name, manifest }: ArchivedSimulation,
): void {
  for (const { simulation, algorithm, seed } of rows) {
    const isPlanned =
      manifest === null || (seed === manifest.seed && algorithm === manifest.spec.algorithm);
    if (simulation === name && isPlanned) continue;
    throw inputError(
      `${place} has a run of another simulation: ${simulation} with the algorithm "${algorithm}" and seed ${seed}`,
    );
  }
}
