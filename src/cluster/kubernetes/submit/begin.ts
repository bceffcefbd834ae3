import { inputError } from '../../../base/errors/index.ts';
import type { DeploymentSpec, PlannedSimulation } from '../../../simulation/plan/index.ts';
import { type Cluster, CONFIG_MAP, KubernetesError } from '../api/index.ts';
import {
  type GraphObject,
  type SeenSimulation,
  SIMULATION,
  type Simulation,
  seenSimulation,
} from '../operator/index.ts';
import { type CodeField, configMapName, configMapOf, readCodeFiles } from './code-files.ts';
import { type LabeledGraph, labeledGraphs, lookFor, makeGraph, refuseFurther } from './graphs.ts';
import { selectorOf, simulationResourceOf } from './resources.ts';
import { refuseOther } from './same.ts';

/** Where and how to create simulations. */
export interface Beginning {
  readonly cluster: Cluster;
  readonly namespace: string;
  /** Deployment fields from flags, which override those of the Simulations. */
  readonly deployment: DeploymentSpec;
  /** Folders with custom strategies. */
  readonly strategies: readonly string[];
  /** Folders with custom protocols. */
  readonly protocols: readonly string[];
  readonly signal: AbortSignal;
  readonly notice: (text: string) => void;
}

/** A simulation in the cluster. */
export interface Begun {
  readonly asked: PlannedSimulation;
  readonly name: string;
  readonly uid: string;
  readonly deployment: DeploymentSpec;
}

/** How long to retry the first request if the cluster does not answer, in milliseconds. */
const PATIENCE = 5000;

/**
 * Creates simulations and their graphs in the cluster, and adds each to `begun`. Reuses an existing Simulation or Graph
 * with the same name if it is equal, and changes no other objects.
 *
 * @throws GossipError before it creates anything, if an existing object conflicts
 */
export async function begin(
  all: readonly PlannedSimulation[],
  beginning: Beginning,
  begun: Begun[],
): Promise<void> {
  const { namespace } = beginning;
  refuseDoubles(all);
  const there = await simulationsIn(beginning);
  const seed = commonSeed(all, there);
  const wanted = all.map((asked) => {
    const { simulation, plan, drawn } = asked;
    // The graphs as they were read, since the cluster orders their nodes itself.
    const graphs = plan.graphs.map(({ given }) => given);
    const matchLabels = selectorOf(simulation, graphs);
    const deployment = deploymentOf(asked, beginning);
    const resource = simulationResourceOf(simulation, {
      ...{ matchLabels, deployment },
      seed: drawn ? seed : null,
    });
    const found = there.get(plan.name);
    if (found !== undefined) refuseOther(found, resource, asked, namespace);
    return { asked, graphs, matchLabels, deployment, resource, found };
  });
  const missing = wanted.filter(({ found }) => found === undefined);
  const labeled = labeledGraphs(missing);
  const looked: { readonly graph: LabeledGraph; readonly object: GraphObject | null }[] = [];
  for (const graph of labeled) looked.push({ graph, object: await lookFor(graph, beginning) });
  for (const { asked, matchLabels, graphs } of missing) {
    if (Object.keys(asked.simulation.spec.graphSelector.matchLabels).length > 0)
      await refuseFurther(asked.plan.name, matchLabels, graphs, beginning);
  }

  for (const { graph, object } of looked) await makeGraph(graph, object, beginning);
  for (const { asked, deployment, resource, found } of wanted) {
    const { uid } =
      found === undefined
        ? await createSimulation(asked, resource, beginning)
        : followExisting(found, beginning);
    begun.push({ asked, name: asked.plan.name, uid, deployment });
    if (found !== undefined) continue;
    // The pods wait for these ConfigMaps, so they can be created after the Simulation that owns them.
    for (const field of neededCode(asked)) {
      await makeConfigMap(field, asked.plan.name, uid, beginning);
    }
  }
}

/**
 * Rejects simulations with the same name. A study can have one algorithm twice with different parameters. Its results
 * folders differ by their ids, but a cluster needs unique names.
 */
function refuseDoubles(all: readonly PlannedSimulation[]): void {
  const names = all.map(({ plan }) => plan.name);
  const double = names.find((name, index) => names.indexOf(name) !== index);
  if (double === undefined) return;
  throw inputError(
    `two simulations have the name ${double}, which must be unique in a cluster: name each algorithm once, with lists of parameters`,
  );
}

function followExisting(found: Simulation, { notice }: Beginning): SeenSimulation {
  const seen = seenSimulation(found);
  const { name, status } = seen;
  notice(
    status.state === 'Complete'
      ? `${name} already exists and is complete; use another --name to run it again`
      : `${name} already exists; following it`,
  );
  return seen;
}

async function createSimulation(
  asked: PlannedSimulation,
  resource: Simulation,
  { cluster, namespace, signal }: Beginning,
): Promise<SeenSimulation> {
  const { name } = asked.plan;
  const metadata = { ...resource.metadata, namespace };
  const made =
    (await cluster.create(SIMULATION, { ...resource, metadata }, { signal })) ??
    // Another user created it just now, or an earlier attempt succeeded but its response was lost.
    (await cluster.get(SIMULATION, { name, namespace }, { signal }));
  if (made === null)
    throw inputError(`another user created and deleted ${name} at the same time: try again`);
  refuseOther(made, resource, asked, namespace);
  return seenSimulation(made);
}

async function makeConfigMap(
  field: CodeField,
  name: string,
  uid: string,
  { cluster, namespace, signal, ...folders }: Beginning,
): Promise<void> {
  const configMap = configMapOf({ name, namespace, uid }, readCodeFiles(field, folders[field]));
  await cluster.create(CONFIG_MAP, configMap, { signal });
}

/** Returns the Simulations of the namespace by name. */
async function simulationsIn({ cluster, namespace, signal }: Beginning) {
  try {
    const { items } = await cluster.list(SIMULATION, namespace, { signal, patience: PATIENCE });
    return new Map(items.map((item) => [item.metadata?.name ?? '', item]));
  } catch (error) {
    if (!(error instanceof KubernetesError) || error.status !== 404) throw error;
    throw inputError(
      `${cluster.server} does not support Simulations: install gossip in the cluster first (kubectl apply -k deploy/try; see docs/kubernetes.md)`,
      { cause: error },
    );
  }
}

/**
 * Returns the common seed of all simulations without a given seed, so that they can be compared. It is the seed of
 * existing ones, or else the one that was drawn for this command. Returns null for a single simulation, whose seed the
 * operator draws.
 */
function commonSeed(
  all: readonly PlannedSimulation[],
  there: ReadonlyMap<string, Simulation>,
): number | null {
  const drawn = all.filter((asked) => asked.drawn);
  if (drawn.length < 2) return null;
  for (const { plan } of drawn) {
    const found = there.get(plan.name);
    if (found === undefined) continue;
    const { asked, status } = seenSimulation(found);
    const seed = (typeof asked === 'string' ? undefined : asked.spec.seed) ?? status.seed;
    if (seed !== undefined) return seed;
  }
  return drawn[0].plan.seed;
}

function deploymentOf(
  asked: PlannedSimulation,
  { deployment, ...folders }: Beginning,
): DeploymentSpec {
  const { simulation, plan } = asked;
  return {
    ...simulation.deployment,
    ...Object.fromEntries(
      neededCode(asked).map((field) => [
        field,
        configMapName(plan.name, readCodeFiles(field, folders[field])),
      ]),
    ),
    ...deployment,
  };
}

/** Returns which custom code of a simulation is not in an existing ConfigMap. */
function neededCode({ simulation, plan }: PlannedSimulation): CodeField[] {
  const used = { strategies: plan.algorithm, protocols: plan.protocol };
  return (['strategies', 'protocols'] as const).filter(
    (field) => used[field].sha256 !== null && simulation.deployment?.[field] === undefined,
  );
}
