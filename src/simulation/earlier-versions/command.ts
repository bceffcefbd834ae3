/** Finds the version of Gossip that started a command, and continues the command as that version would have. */
import { type Message, msg, setting } from '../../base/errors/index.ts';
import { hasWindow } from '../../model/time/settings.ts';
import type { SimulationPlan, SimulationRequest } from '../plan/index.ts';
import { ADDED_PARAMETERS, CORRECTIONS, LATEST_RULES, missingCorrections } from '../plan/rules.ts';
import { planWithoutWindow, planWithPathNames, planWithRules } from './plan.ts';
import { listFormerWork } from './work.ts';

const RESUME = setting('resume');

/** A start of a simulation. `earlier` is the result of `findEarlierPlan` if its id has changed since. */
interface Start {
  readonly earlier?: SimulationPlan;
}

/** What is stored of a simulation. `starts` is empty if it never started. */
interface Stored {
  readonly starts: readonly Start[];
}

type FindStored<T extends Stored> = (request: SimulationRequest) => Promise<T>;

/**
 * Returns the simulations of a command with the graph names and the work that they were started with, and what is
 * stored of each. `requests` is `given` unless an earlier version started them.
 */
export async function findStartedRequests<T extends Stored>(
  given: readonly SimulationRequest[],
  findStored: FindStored<T>,
  notice: (text: Message) => void,
): Promise<{ requests: readonly SimulationRequest[]; stored: T[] }> {
  const current = await withStoredNames(given, findStored);
  const { requests, stored, retimed, exact } = await findSweep(current, findStored);
  if (requests === current) return { requests, stored };
  if (requests === retimed) {
    notice(
      msg`${RESUME}: an earlier version of Gossip started this command, so it keeps the default items and duration of that version, which allow less time for its faults. Without ${RESUME}, this command uses the current defaults`,
    );
  } else if (exact !== retimed) {
    notice(
      msg`${RESUME}: an earlier version of Gossip started this command, so its rolling restarts keep their exact times, as with stagger=0s. Without ${RESUME}, this command starts a new simulation`,
    );
  }
  if (requests !== retimed && requests !== exact) {
    notice(
      msg`${RESUME}: an earlier version of Gossip started this command, so each row keeps the default items of that version, and rows with different items are not ranked. Without ${RESUME}, this command uses the current defaults`,
    );
  }
  return { requests, stored };
}

/**
 * Gives the plans of a command the rules and defaults that it was started with.
 *
 * @param plans the current plan of each request, with its stored seed
 * @param starts the start of each plan that has started
 */
export function withStartedRules(
  requests: readonly SimulationRequest[],
  plans: readonly SimulationPlan[],
  starts: readonly (Start | undefined)[],
  notice: (text: Message) => void,
): SimulationPlan[] {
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
  findStored: FindStored<Stored>,
): Promise<readonly SimulationRequest[]> {
  const earlier = current.map((request) => ({ ...request, plan: planWithPathNames(request.plan) }));
  if (earlier.every(({ plan }, at) => plan === current[at].plan)) return current;
  const hasStarted = async (requests: readonly SimulationRequest[]) =>
    (await findSweep(requests, findStored)).stored.some(({ starts }) => starts.length > 0);
  return !(await hasStarted(current)) && (await hasStarted(earlier)) ? earlier : current;
}

/**
 * Finds what is stored of each simulation of a command. If an earlier version started the command and gave its rows
 * other work, `requests` has that work, also for the rows that never started. The result also has the versions of
 * `listFormerWork`, which tell which one `requests` is.
 */
async function findSweep<T extends Stored>(
  current: readonly SimulationRequest[],
  findStored: FindStored<T>,
) {
  const find = async (requests: readonly SimulationRequest[]) => ({
    requests,
    stored: await Promise.all(requests.map(findStored)),
  });
  let sweep = await find(current);
  const versions = listFormerWork(current);
  const hasEarlierStart = sweep.stored.some(({ starts }) => starts.some(({ earlier }) => earlier));
  for (const former of Object.values(versions)) {
    const changed = [...current.keys()].filter(
      (at) => former[at].plan.id !== sweep.requests[at].plan.id,
    );
    // No earlier version had the current defaults. So if one started any row, the others are at least `retimed`.
    const isImplied = former === versions.retimed && hasEarlierStart;
    const hasStarted = ({ stored }: typeof sweep) =>
      changed.some((at) => stored[at].starts.some(({ earlier }) => !(isImplied && earlier)));
    if (changed.length === 0 || hasStarted(sweep)) continue;
    const earlier = await find(former);
    if (isImplied || hasStarted(earlier)) sweep = earlier;
  }
  return { ...sweep, ...versions };
}

function describeEarlier(earlier: SimulationPlan, current: SimulationPlan): Message {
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
  return msg`${RESUME}: ${earlier.folder} was started by an earlier version of Gossip and continues with its original settings, namely ${new Intl.ListFormat('en').format(differences.filter((text) => typeof text === 'string'))}. Without ${RESUME}, this command starts a new simulation`;
}
