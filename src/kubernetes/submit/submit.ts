import { isDeepStrictEqual } from 'node:util';
import { inputError, type Message, msg, setting } from '../../base/errors/index.ts';
import { locateProgramFile } from '../../base/runtime/index.ts';
import type { SimulationSpec } from '../../simulator/model/settings.ts';
import { withNodes } from '../../simulator/networks/nodes-graph.ts';
import type { PlannedSimulation, SimulationPlan } from '../../simulator/plan/index.ts';
import { openStrategies } from '../../simulator/plugins/index.ts';
import {
  type DeploymentSpec,
  simulationResource,
  splitResourceSpec,
} from '../../simulator/requests/index.ts';
import {
  CONFIG_MAP,
  type KubeClient,
  KubernetesError,
  type RawGraph,
  type RawSimulation,
  SIMULATION,
} from '../api/index.ts';
import {
  type ParsedSimulation,
  parseRawSimulation,
  type SimulationStatus,
} from '../operator/index.ts';
import { MUTABLE } from '../operator/simulation.ts';
import { buildConfigMap } from './code-files.ts';
import {
  ensureGraph,
  findGraph,
  type GraphToSubmit,
  labeledGraphs,
  rejectExtraGraphs,
} from './graphs.ts';
import { deleteCommand } from './kubectl.ts';
import { describeModule } from './module.ts';
import { prepareSubmission, type SubmissionOptions } from './submission.ts';

/** Where and how to create simulations. */
export interface SubmitOptions extends SubmissionOptions {
  readonly cluster: KubeClient;
  readonly namespace: string;
  readonly signal: AbortSignal;
  readonly notice: (text: Message) => void;
}

/** A simulation that has been submitted to the cluster. */
export interface Submitted {
  readonly asked: PlannedSimulation;
  readonly name: string;
  readonly uid: string;
  readonly deployment: DeploymentSpec;
}

/** How long to retry the first request if the cluster does not respond, in milliseconds. */
const FIRST_REQUEST_TIMEOUT_MS = 5000;

/**
 * Creates simulations and their graphs in the cluster, and appends each simulation to `submitted`. An existing
 * Simulation or Graph with the same name is reused if it is identical. No other objects are modified.
 *
 * @throws GossipError if an existing object conflicts; nothing has been created at that point
 */
export async function submit(
  all: readonly PlannedSimulation[],
  options: SubmitOptions,
  submitted: Submitted[],
): Promise<void> {
  rejectDuplicateNames(all);
  const existing = await listSimulations(options);
  const seed = commonSeed(all, existing);
  const wanted = all.map((planned) => ({
    ...prepareSubmission(planned, options, seed),
    asked: planned,
    found: existing.get(planned.plan.name),
  }));
  for (const { asked, resource, found } of wanted) {
    if (found !== undefined) await rejectIfDifferent(found, resource, asked, options);
  }
  const missing = wanted.filter(({ found }) => found === undefined);
  const labeled = labeledGraphs(missing);
  const checked: { readonly graph: GraphToSubmit; readonly object: RawGraph | null }[] = [];
  for (const graph of labeled) checked.push({ graph, object: await findGraph(graph, options) });
  for (const { asked, matchLabels, graphs } of missing) {
    if (Object.keys(asked.simulation.spec.graphSelector.matchLabels).length > 0)
      await rejectExtraGraphs(asked.plan.name, matchLabels, graphs, options);
  }

  for (const note of new Set(missing.flatMap(({ asked }) => describeModule(asked))))
    options.notice(note);
  for (const { graph, object } of checked) await ensureGraph(graph, object, options);
  for (const { asked, deployment, resource, code, found } of wanted) {
    const { uid } =
      found === undefined
        ? await createSimulation(asked, resource, options)
        : followExisting(found, options);
    submitted.push({ asked, name: asked.plan.name, uid, deployment });
    if (found !== undefined) continue;
    // These ConfigMaps can be created after the Simulation that owns them, because its pods wait until the ConfigMaps
    // exist.
    const { cluster, namespace, signal } = options;
    for (const files of code) {
      const configMap = buildConfigMap({ name: asked.plan.name, namespace, uid }, files);
      await cluster.create(CONFIG_MAP, configMap, { signal });
    }
  }
}

/**
 * Rejects simulations with the same name, which occur if a study lists one algorithm twice with different parameters.
 * Their results folders would differ by id, but Simulation resources need unique names.
 */
function rejectDuplicateNames(all: readonly PlannedSimulation[]): void {
  const names = all.map(({ plan }) => plan.name);
  const duplicate = names.find((name, index) => names.indexOf(name) !== index);
  if (duplicate === undefined) return;
  throw inputError(
    `two simulations have the name ${duplicate}, but names must be unique in a cluster: list each algorithm only once, and give a list of values for each parameter that should vary`,
  );
}

function followExisting(found: RawSimulation, { notice }: SubmitOptions): ParsedSimulation {
  const parsed = parseRawSimulation(found);
  const { name, status } = parsed;
  notice(
    status.state === 'Complete'
      ? msg`${name} already exists and is complete, so no pod is started; use another ${setting('name')} to run it again`
      : `${name} already exists; following it`,
  );
  return parsed;
}

async function createSimulation(
  planned: PlannedSimulation,
  resource: RawSimulation,
  { cluster, namespace, signal }: SubmitOptions,
): Promise<ParsedSimulation> {
  const { name } = planned.plan;
  const metadata = { ...resource.metadata, namespace };
  const created =
    (await cluster.create(SIMULATION, { ...resource, metadata }, { signal })) ??
    // The Simulation already exists. Either another user has just created it, or an earlier attempt succeeded but its
    // response was lost.
    (await cluster.get(SIMULATION, { name, namespace }, { signal }));
  if (created === null)
    throw inputError(
      `another user created and deleted ${name} while this command was submitting it: try again`,
    );
  await rejectIfDifferent(created, resource, planned, { cluster, namespace });
  return parseRawSimulation(created);
}

/** Returns the Simulations of the namespace by name. */
async function listSimulations({ cluster, namespace, signal }: SubmitOptions) {
  try {
    const { items } = await cluster.list(SIMULATION, namespace, {
      signal,
      patience: FIRST_REQUEST_TIMEOUT_MS,
    });
    return new Map(items.map((item) => [item.metadata?.name ?? '', item]));
  } catch (error) {
    if (!(error instanceof KubernetesError) || error.status !== 404) throw error;
    throw inputError(
      `${cluster.server} does not support Simulations: install gossip in the cluster first (kubectl apply -k ${locateProgramFile('deploy/try')}; see ${locateProgramFile('docs/operate/kubernetes/install.md')})`,
      { cause: error },
    );
  }
}

/**
 * Returns a shared seed for all simulations that do not specify a seed, so that their results can be compared. If one
 * of these simulations already exists in the cluster, its seed is reused. Otherwise, the random seed drawn for this
 * command is used. Returns null if fewer than two simulations need a seed, in which case the operator picks a random
 * seed.
 */
function commonSeed(
  all: readonly PlannedSimulation[],
  existing: ReadonlyMap<string, RawSimulation>,
): number | null {
  const drawn = all.filter((planned) => planned.drawn);
  if (drawn.length < 2) return null;
  for (const { plan } of drawn) {
    const found = existing.get(plan.name);
    if (found === undefined) continue;
    const { requested, status } = parseRawSimulation(found);
    const seed = (typeof requested === 'string' ? undefined : requested.spec.seed) ?? status.seed;
    if (seed !== undefined) return seed;
  }
  return drawn[0].plan.seed;
}

/** Rejects an existing Simulation that differs from the requested one. Throws GossipError `input`. */
async function rejectIfDifferent(
  found: RawSimulation,
  wanted: RawSimulation,
  { plan, drawn }: PlannedSimulation,
  { cluster, namespace }: Pick<SubmitOptions, 'cluster' | 'namespace'>,
): Promise<void> {
  const { requested, name, deleting, status } = parseRawSimulation(found);
  const place = `the namespace ${namespace} already has a Simulation ${name}`;
  if (deleting) throw inputError(`${place}, which is being deleted: try again later`);
  const specDifference =
    typeof requested === 'string'
      ? requested
      : findSpecDifference(requested, wanted, drawn) &&
        findSpecDifference(await asPlanned(requested), wanted, drawn);
  const difference = specDifference ?? findGraphDifference(status.accepted, plan);
  if (difference === null) return;
  throw inputError(
    msg`${place}, which differs from the requested Simulation (${difference}) and cannot be changed: use another ${setting('name')}, or delete the existing Simulation (${deleteCommand(cluster, namespace, 'simulation', name)})`,
  );
}

/**
 * Describes the first graph that differs from the version that the operator accepted. Returns null if no graph differs,
 * or if the Simulation has not been accepted yet.
 */
function findGraphDifference(accepted: SimulationStatus['accepted'], { graphs }: SimulationPlan) {
  for (const { name, sha256 } of accepted ?? []) {
    const local = graphs.find(({ source }) => source.name === name);
    // Also accept the hash without edge attributes, because the operator does not know which edge attributes a custom
    // strategy reads.
    if (sha256 !== undefined && ![local?.sha256, local?.unweightedSha256].includes(sha256))
      return `in the graph ${name}`;
  }
  return null;
}

/** A Simulation's spec, split into simulation settings and deployment settings, with defaults filled in. */
type Parts = { readonly spec: SimulationSpec; readonly deployment: DeploymentSpec };

/**
 * Fills in the default settings that `spec.nodes` implies, so that specs can be compared. A Simulation submitted by
 * this command already contains these settings, but a Simulation applied with kubectl does not.
 */
function asPlanned(parts: Parts): Promise<Parts> {
  return withNodes({ name: '', place: '', spec: parts.spec }, openStrategies()).then(
    ({ simulation: { spec } }) => ({ ...parts, spec }),
    // Filling in the defaults fails if the Simulation uses custom code or its spec is invalid. In that case, compare
    // the unchanged spec.
    () => parts,
  );
}

/**
 * Returns the first field in which an existing Simulation differs from the requested one, as "spec.x: existing 1,
 * requested 2", or null if they are equal.
 *
 * @param anySeed whether to ignore the seed, because the user did not give one
 */
export function findSpecDifference(
  existing: Parts,
  wanted: RawSimulation,
  anySeed: boolean,
): string | null {
  const here = splitResourceSpec(simulationResource.parse(wanted).spec);
  const existingFields: Record<string, unknown> = { ...existing.spec, ...existing.deployment };
  const requestedFields: Record<string, unknown> = { ...here.spec, ...here.deployment };
  const ignored = anySeed ? [...MUTABLE, 'seed'] : MUTABLE;
  const names = new Set([...Object.keys(existingFields), ...Object.keys(requestedFields)]);
  for (const name of names) {
    if (ignored.includes(name)) continue;
    const values = [existingFields[name], requestedFields[name]].map((value) =>
      // A node id can be a number or a string, so compare ids as strings.
      name === 'source' && value !== undefined ? String(value) : value,
    );
    if (isDeepStrictEqual(values[0], values[1])) continue;
    const [shown, given] = values.map((value) =>
      value === undefined ? 'nothing' : JSON.stringify(value),
    );
    return `spec.${name}: existing ${shown}, requested ${given}`;
  }
  return null;
}
