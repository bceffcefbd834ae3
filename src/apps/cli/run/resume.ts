import { inputError, type Message } from '../../../base/errors/index.ts';
import { hasWindow } from '../../../model/time/settings.ts';
import {
  defaultedStreams,
  findEarlierPlan,
  planWithoutWindow,
  planWithPathNames,
  planWithRules,
} from '../../../simulation/manifests/earlier-plan.ts';
import { type Manifest, parseManifest } from '../../../simulation/manifests/index.ts';
import {
  isDrawnMeasurement,
  type PlannedSimulation,
  type SimulationPlan,
  withMeasurement,
  withSeed,
} from '../../../simulation/plan/index.ts';
import {
  withFormerSharedWork,
  withoutSharedWork,
  withoutStagger,
} from '../../../simulation/plan/model/former-work.ts';
import { asksForSparseReads } from '../../../simulation/plan/model/read-interval.ts';
import {
  ADDED_PARAMETERS,
  CORRECTIONS,
  LATEST_RULES,
  missingCorrections,
} from '../../../simulation/plan/rules.ts';
import { manifestKey, type Storage } from '../../../simulation/storage/index.ts';

/** Maximum number of simulations that a message names. */
const MAX_NAMED = 6;

/** A simulation to resume. */
export type SimulationRequest = Pick<PlannedSimulation, 'plan' | 'drawn'> &
  Partial<PlannedSimulation>;

/**
 * The random values with which a stored simulation was started: its seed and, for live runs, its measurement id.
 * `measurement` is absent unless the command generates that id at random.
 */
interface Start {
  readonly seed: number;
  readonly measurement?: string;
  /** The original plan, if an earlier version of Gossip started the simulation with different rules or defaults. */
  readonly earlier?: SimulationPlan;
}

/** Checks whether a simulation is live and its Simulation resource does not specify a measurement id. */
export function isNewMeasurement({ plan, simulation }: SimulationRequest): boolean {
  return plan.spec.live === true && simulation?.spec.measurement === undefined;
}

/**
 * Adjusts the plans so that they continue the simulations that are already in the storage. The seed is taken from the
 * stored manifests that have the same name, spec and graphs. A command uses one random seed for all its simulations, so
 * simulations that have not started yet get that seed too.
 *
 * Live simulations continue the latest measurement. A simulation that was started by an earlier version of Gossip
 * continues with the rules and defaults that its manifest records.
 *
 * @throws GossipError `input` if none of the simulations was started, or if they were started with several seeds
 */
export async function resumePlans(
  given: readonly SimulationRequest[],
  storage: Storage,
  notice: (text: Message) => void,
): Promise<SimulationPlan[]> {
  const current = await withStoredNames(given, storage);
  const { requests, stored, exact } = await findSweep(current, storage);
  if (requests !== current && exact !== current) {
    notice(
      '--resume: an earlier version of Gossip started this command, so its rolling restarts keep their exact times, as with stagger=0s. Without --resume, this command starts a new simulation',
    );
  }
  if (requests !== current && requests !== exact) {
    notice(
      '--resume: an earlier version of Gossip started this command, so each row keeps the default items of that version, and rows with different items are not ranked. Without --resume, this command uses the current defaults',
    );
  }
  // Look for the latest measurement id only in the results of the first live simulation. Simulations start in order, so
  // a measurement without that simulation comes from a different command.
  const latest = stored[requests.findIndex(isNewMeasurement)]?.starts
    .map(({ measurement }) => measurement)
    .sort()
    .at(-1);
  const begun = stored.map(({ starts, others }) => ({
    seeds: starts
      .filter(({ measurement = latest }) => measurement === latest)
      .map(({ seed }) => seed),
    others,
  }));
  if (begun.every(({ seeds }) => seeds.length === 0))
    throw createNotFoundError(requests, begun, storage);
  const drawn = begun.filter(({ seeds }, i) => requests[i].drawn && seeds.length > 0);
  const [common, ...more] = drawn
    .map(({ seeds }) => seeds)
    .reduce((some, others) => some.filter((seed) => others.includes(seed)), drawn[0]?.seeds ?? []);
  if (drawn.length > 0 && (common === undefined || more.length > 0)) {
    const all = [...new Set(drawn.flatMap(({ seeds }) => seeds))].sort((a, b) => a - b);
    const names = formatNames(requests.filter(({ drawn }) => drawn));
    throw inputError(
      `--resume: ${storage.describe()} has results of ${names} for several seeds (${all.join(', ')}); choose one with --seed`,
    );
  }
  const plans = requests.map((simulation) =>
    planWith(simulation, { seed: common, measurement: latest }),
  );
  const starts = plans.map((plan, index) =>
    stored[index].starts.find(
      ({ seed, measurement = latest }) => seed === plan.seed && measurement === latest,
    ),
  );
  const lacksWindow = starts.some(
    (start) => start?.earlier?.timedKind?.isBroadcast && !hasWindow(start.earlier.spec.streams),
  );
  // The version that started the command knew none of the corrections that its simulations lack.
  const missing = starts.flatMap((start, index) =>
    start?.earlier ? missingCorrections(plans[index], start.earlier.rules) : [],
  );
  const latestRules = Math.min(LATEST_RULES, ...missing.map(({ revision }) => revision - 1));
  /** Gives a simulation that never started the model of those that did, so that they stay comparable. */
  const planUnstarted = (plan: SimulationPlan, given: SimulationPlan['spec']) => {
    const former = lacksWindow ? planWithoutWindow(plan, given, plan.rules) : plan;
    return planWithRules(former, Math.max(latestRules, CORRECTIONS.windows.revision - 1));
  };
  return plans.map((plan, index) => {
    const given = requests[index].simulation?.spec ?? plan.spec;
    const resumed =
      starts[index] === undefined ? planUnstarted(plan, given) : (starts[index].earlier ?? plan);
    if (resumed.id !== plan.id) notice(describeEarlier(resumed, plan));
    return resumed;
  });
}

/** Names the graphs after their whole paths, if only simulations with such names have started. */
async function withStoredNames(
  current: readonly SimulationRequest[],
  storage: Storage,
): Promise<readonly SimulationRequest[]> {
  const earlier = current.map((request) => ({ ...request, plan: planWithPathNames(request.plan) }));
  if (earlier.every(({ plan }, at) => plan === current[at].plan)) return current;
  const hasStarted = async (requests: readonly SimulationRequest[]) =>
    (await findSweep(requests, storage)).stored.some(({ starts }) => starts.length > 0);
  return !(await hasStarted(current)) && (await hasStarted(earlier)) ? earlier : current;
}

/**
 * Finds what is stored of each simulation of a command. If an earlier version started the command and gave its rows
 * other work, `requests` has that work, also for the rows that never started. `exact` differs from `current` only
 * in that its rolling restarts predate `stagger`.
 */
async function findSweep(current: readonly SimulationRequest[], storage: Storage) {
  const hasMembership = current.some(({ plan }) => plan.timedKind?.views);
  const find = async (requests: readonly SimulationRequest[]) => ({
    requests,
    stored: await Promise.all(
      requests.map((request) => findStarts(request, storage, hasMembership)),
    ),
  });
  let sweep = await find(current);
  const exact = withoutStagger(current);
  for (const former of [exact, withFormerSharedWork(exact), withoutSharedWork(exact)]) {
    const changed = [...current.keys()].filter(
      (at) => former[at].plan.id !== sweep.requests[at].plan.id,
    );
    const hasStarted = ({ stored }: typeof sweep) =>
      changed.some((at) => stored[at].starts.length > 0);
    if (changed.length === 0 || hasStarted(sweep)) continue;
    const earlier = await find(former);
    if (hasStarted(earlier)) sweep = earlier;
  }
  return { ...sweep, exact };
}

function describeEarlier(earlier: SimulationPlan, current: SimulationPlan): string {
  const differences = [
    earlier.rules !== current.rules && `version ${earlier.rules} of the simulation rules`,
    ...(['items', 'duration', 'streamTimeout'] as const).map(
      (field) =>
        earlier.spec[field] !== current.spec[field] && `"${field}: ${earlier.spec[field]}"`,
    ),
    earlier.spec.streams !== current.spec.streams && '"streams: retransmitted"',
    earlier.spec.readInterval !== current.spec.readInterval && '"readInterval: 0ms"',
    ...Object.entries(ADDED_PARAMETERS).map(
      ([name, value]) =>
        name in current.executions[0] && !(name in earlier.executions[0]) && `"${name}: ${value}"`,
    ),
    (['algorithm', 'protocol'] as const).some(
      (code) => current[code].imports && !earlier[code].imports,
    ) &&
      'no record of the files that its custom code imports (changes to those files are not detected)',
  ];
  return `--resume: ${earlier.folder} was started by an earlier version of Gossip and continues with its original settings, namely ${new Intl.ListFormat('en').format(differences.filter((text) => typeof text === 'string'))}. Without --resume, this command starts a new simulation`;
}

/** Returns the plan with its randomly drawn seed and measurement id replaced by the given values. */
function planWith(
  request: SimulationRequest,
  { seed, measurement }: Partial<Start>,
): SimulationPlan {
  const plan = request.drawn && seed !== undefined ? withSeed(request.plan, seed) : request.plan;
  return isNewMeasurement(request) && measurement ? withMeasurement(plan, measurement) : plan;
}

/**
 * Finds the stored simulations that this request could resume, and returns the seed and measurement id of each as
 * `starts`. `others` counts the stored simulations that have the same name but do not match the request.
 */
async function findStarts(
  request: SimulationRequest,
  storage: Storage,
  hasMembership: boolean,
): Promise<{ starts: Start[]; others: number }> {
  const { name } = request.plan;
  const given = request.simulation?.spec ?? request.plan.spec;
  const defaulted = {
    items: given.items === undefined,
    duration: given.duration === undefined,
    readInterval: !asksForSparseReads(given.readInterval),
    ...defaultedStreams(request.plan, given),
    hasMembership,
  };
  const starts: Start[] = [];
  let others = 0;
  for await (const folder of storage.folders(`${name}-`)) {
    if (!/^[0-9a-f]{8}$/.test(folder.slice(name.length + 1))) continue;
    const bytes = await storage.get(manifestKey(folder));
    // A folder without a manifest is left over from a command that was killed before it stored any results.
    if (bytes === null) continue;
    const manifest = tryParseManifest(bytes, folder);
    const { measurement = '' } = manifest?.spec ?? {};
    const isDrawn = isNewMeasurement(request) && isDrawnMeasurement(measurement);
    const start = manifest && { seed: manifest.seed, ...(isDrawn && { measurement }) };
    const plan = start && planWith(request, start);
    const recorded = plan && findEarlierPlan(plan, manifest, defaulted);
    if (plan?.folder === folder) starts.push(start!);
    else if (recorded?.folder === folder) starts.push({ ...start!, earlier: recorded });
    else others++;
  }
  const current = starts.filter(({ earlier }) => earlier === undefined);
  return { starts: current.length > 0 ? current : starts, others };
}

/** Parses the manifest of a folder. Returns null if this version cannot read it. */
function tryParseManifest(bytes: Uint8Array, folder: string): Manifest | null {
  try {
    return parseManifest(bytes, folder);
  } catch {
    return null;
  }
}

function formatNames(requests: readonly SimulationRequest[]): string {
  const names = requests.slice(0, MAX_NAMED).map(({ plan }) => plan.name);
  const more = requests.length - names.length;
  return `${names.join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
}

function createNotFoundError(
  requests: readonly SimulationRequest[],
  begun: readonly { others: number }[],
  storage: Storage,
): Error {
  const names = formatNames(requests);
  const others = begun.reduce((sum, { others }) => sum + others, 0);
  const hint =
    others === 0
      ? ''
      : ` (${others} stored ${others === 1 ? 'simulation with the same name has' : 'simulations with the same name have'} a different spec, different graphs or a different seed)`;
  return inputError(
    `--resume: ${storage.describe()} has no stored results of ${names} to resume${hint}; run the command without --resume`,
  );
}
