import { inputError } from '../../../base/errors/index.ts';
import {
  type PlannedSimulation,
  parseManifest,
  type SimulationPlan,
  withSeed,
} from '../../../simulation/plan/index.ts';
import { manifestKey, type Storage } from '../../../simulation/storage/index.ts';
import { MOST_NAMED } from './answer.ts';

/** A simulation to resume. */
type Asked = Pick<PlannedSimulation, 'plan' | 'drawn'>;

/**
 * Returns the simulations with the seed that they were started with. The seed comes from stored manifests with the same
 * name, spec and graphs. One command draws one seed, so simulations that were not started yet use the seed of the
 * others.
 *
 * @throws GossipError `input` if none was started, or if there are several seeds
 */
export async function resumePlans(
  asked: readonly Asked[],
  storage: Storage,
): Promise<SimulationPlan[]> {
  const begun = await Promise.all(asked.map((simulation) => seedsOf(simulation, storage)));
  if (begun.every(({ seeds }) => seeds.length === 0))
    throw createNotFoundError(asked, begun, storage);
  const drawn = begun.filter(({ seeds }, i) => asked[i].drawn && seeds.length > 0);
  const [common, ...more] = drawn
    .map(({ seeds }) => seeds)
    .reduce((some, others) => some.filter((seed) => others.includes(seed)), drawn[0]?.seeds ?? []);
  if (drawn.length > 0 && (common === undefined || more.length > 0)) {
    const all = [...new Set(drawn.flatMap(({ seeds }) => seeds))].sort((a, b) => a - b);
    const names = namesOf(asked.filter(({ drawn }) => drawn));
    throw inputError(
      `--resume: ${names} in ${storage.describe()} started with different seeds (${all.join(', ')}); choose one with --seed`,
    );
  }
  return asked.map(({ plan, drawn }) =>
    drawn && common !== undefined ? withSeed(plan, common) : plan,
  );
}

/** Finds the seeds that a simulation was started with, and counts the other simulations with its name. */
async function seedsOf(
  { plan, drawn }: Asked,
  storage: Storage,
): Promise<{ seeds: number[]; others: number }> {
  const seeds: number[] = [];
  let others = 0;
  for await (const folder of storage.folders(`${plan.name}-`)) {
    if (!/^[0-9a-f]{8}$/.test(folder.slice(plan.name.length + 1))) continue;
    const manifest = await storage.get(manifestKey(folder));
    // A command was killed before it wrote anything that counts.
    if (manifest === null) continue;
    const seed = seedIn(manifest, folder);
    const same = seed !== null && (drawn ? withSeed(plan, seed) : plan).folder === folder;
    if (same) seeds.push(seed);
    else others++;
  }
  return { seeds, others };
}

/** Returns the seed in the manifest of a folder; null if this version cannot read it. */
function seedIn(manifest: Uint8Array, folder: string): number | null {
  try {
    return parseManifest(manifest, folder).seed;
  } catch {
    return null;
  }
}

function namesOf(asked: readonly Asked[]): string {
  const names = asked.slice(0, MOST_NAMED).map(({ plan }) => plan.name);
  const more = asked.length - names.length;
  return `${names.join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
}

function createNotFoundError(
  asked: readonly Asked[],
  begun: readonly { others: number }[],
  storage: Storage,
): Error {
  const names = namesOf(asked);
  const others = begun.reduce((sum, { others }) => sum + others, 0);
  const hint =
    others === 0
      ? ''
      : ` (${others} with this name ${others === 1 ? 'has' : 'have'} another spec, other graphs or another seed)`;
  return inputError(
    `--resume: found no ${names} to resume in ${storage.describe()}${hint}; start without --resume`,
  );
}
