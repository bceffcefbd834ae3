import { createHash } from 'node:crypto';
import { inputError } from '../../../base/errors/index.ts';
import { customCodeOf } from '../../../simulation/plan/index.ts';
import {
  blockOfKey,
  codeKey,
  parseBlock,
  parseRunObject,
  parseRunsCsv,
  type RunRow,
} from '../../../simulation/storage/index.ts';
import { runOfKey } from '../run-key.ts';
import { parseSummary } from '../summary.ts';
import { readArchive } from './archive.ts';
import { type ArchivedSimulation, createKindOf, type ObjectKind } from './object-kind.ts';

/**
 * Checks the content of an object; `place` is its name in messages. Throws GossipError `input` if it does not match its
 * key.
 */
type Check = (
  bytes: Uint8Array,
  key: string,
  place: string,
  simulation: ArchivedSimulation,
) => void;

/** Checks for objects that list runs and for code. Other objects are only displayed. */
const CHECKS: Readonly<Partial<Record<ObjectKind, Check>>> = {
  run(bytes, key, place, simulation) {
    refuseOther([parseRunObject(bytes, place, runOfKey(key)!)], place, simulation);
  },
  block(bytes, key, place, simulation) {
    const { repetitions } = simulation.manifest!.spec;
    refuseOther(parseBlock(bytes, blockOfKey(key)!, repetitions, place), place, simulation);
  },
  runs(bytes, _, place, simulation) {
    refuseOther(parseRunsCsv(bytes, place), place, simulation);
  },
  summary: (bytes, _, place) => void parseSummary(bytes, place),
  code(bytes, key, place, { folder, manifest }) {
    const code = customCodeOf(manifest!).find((one) => codeKey(folder, one) === key)!;
    const sha256 = createHash('sha256').update(bytes).digest('hex');
    if (sha256 === code.sha256) return;
    throw inputError(`${place} is not the ${code.kind} in the manifest: its SHA-256 is ${sha256}`);
  },
};

/**
 * Checks the objects in an archive that list the runs of its simulation, and its custom code.
 *
 * @param most maximum unpacked size of the archive, in bytes
 * @throws GossipError `input` with the object that does not match its key, or belongs to another simulation
 */
export async function checkObjects(
  file: string,
  most: number,
  simulation: ArchivedSimulation,
): Promise<void> {
  const kindOf = createKindOf(simulation);
  for await (const { key, pieces } of readArchive(file, most)) {
    const check = CHECKS[kindOf(key)!];
    if (check === undefined) continue;
    check(Buffer.concat(await Array.fromAsync(pieces)), key, `${file}: ${key}`, simulation);
  }
}

function refuseOther(
  rows: Iterable<RunRow>,
  place: string,
  { name, manifest }: ArchivedSimulation,
): void {
  for (const { simulation, algorithm, seed } of rows) {
    const isPlanned =
      manifest === null || (seed === manifest.seed && algorithm === manifest.spec.algorithm);
    if (simulation === name && isPlanned) continue;
    throw inputError(
      `${place} has a run of another simulation: ${simulation} with ${algorithm} and seed ${seed}`,
    );
  }
}
