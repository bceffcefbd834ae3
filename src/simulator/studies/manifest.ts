import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import * as z from 'zod';
import { inputError } from '../../base/errors/index.ts';
import { recordInput } from '../../base/runtime/input-files.ts';
import { decodeText } from '../../base/text/index.ts';
import type { Storage } from '../../storage/index.ts';
import type { PlannedSimulation } from '../plan/index.ts';
import type { Study } from './spec.ts';
import { MEASURE_NAMES } from './spec.ts';

const name = z.string().regex(/^[a-z0-9][a-z0-9.-]{0,252}$/, 'it must be a name');

/**
 * The manifest of a study, stored next to its simulations. It lists the simulations, and records what was decided when
 * the study started, such as the number of repetitions.
 */
const studyManifest = z.strictObject({
  format: z.literal(1),
  study: name,
  /** A hash of everything that the study runs. */
  id: z.string().regex(/^[0-9a-f]{8}$/, 'it must be 8 hex digits'),
  /** The time at which the study was first started. All its simulations share this timestamp. */
  timestamp: z.string().regex(/^\d{4}(-\d\d){5}$/, 'it must be YYYY-MM-DD-HH-MM-SS'),
  baseline: z.string().nullable(),
  measures: z.array(z.enum(MEASURE_NAMES)),
  repetitions: z.int().min(1),
  /** The folders of the simulations, in the order in which they run. */
  simulations: z.array(name).min(1).max(100_000),
});
export type StudyManifest = Readonly<z.output<typeof studyManifest>>;

const STUDY_SUFFIX = '.study.json';
const MAX_MANIFEST_BYTES = 2 ** 25;

/** Returns whether a file is the manifest of a study, by its name. */
export function isStudyManifest(file: string): boolean {
  return file.endsWith(STUDY_SUFFIX);
}

/** Returns the key of a study's manifest in its results. */
export function studyKey({ study, id }: Pick<StudyManifest, 'study' | 'id'>): string {
  return `${study}-${id}${STUDY_SUFFIX}`;
}

/**
 * Computes the id of a study. `simulations` must be planned with the maximum number of repetitions that the study
 * allows, even if the study ends up using fewer.
 */
export function studyId({ spec }: Study, simulations: readonly PlannedSimulation[]): string {
  const content = [
    spec.until ?? null,
    spec.baseline ?? null,
    spec.measures ?? null,
    simulations.map(({ plan }) => plan.folder),
  ];
  return createHash('sha256').update(JSON.stringify(content)).digest('hex').slice(0, 8);
}

/**
 * Reads the manifest of a study, or returns null if the study has not been started.
 *
 * @throws GossipError `input` if the object is not a valid manifest
 */
export async function readStudyManifest(
  storage: Storage,
  key: string,
): Promise<StudyManifest | null> {
  const bytes = await storage.get(key);
  return bytes && parse(bytes, `${storage.describe()}/${key}`);
}

/** Stores the manifest of a study. */
export async function writeStudyManifest(storage: Storage, manifest: StudyManifest): Promise<void> {
  const text = JSON.stringify(manifest, null, 2);
  await storage.put(studyKey(manifest), text, { contentType: 'application/json' });
}

/** Reads the manifest of a study from a file. Throws GossipError `input` if the file is missing or invalid. */
export async function readStudyManifestFile(file: string): Promise<StudyManifest> {
  const bytes = await readFile(file).catch((cause: Error) => {
    throw inputError(cause.message, { place: file, cause });
  });
  recordInput(file);
  return parse(bytes, file);
}

function parse(bytes: Uint8Array, place: string): StudyManifest {
  const text = bytes.length <= MAX_MANIFEST_BYTES ? decodeText(place, bytes) : '';
  let json: unknown = null;
  try {
    json = JSON.parse(text);
  } catch {
    // Invalid JSON is reported below, like any other invalid manifest.
  }
  const { success, data, error } = studyManifest.safeParse(json);
  if (success) return data;
  const { path, message } = error.issues[0];
  throw inputError(`this is not the manifest of a study: ${path.join('.')}: ${message}`, { place });
}
