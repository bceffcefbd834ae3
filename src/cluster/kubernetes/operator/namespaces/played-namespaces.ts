import type { Cluster, Job } from '../../api/index.ts';
import type { Simulation } from '../kinds.ts';
import { labeledNamespaces } from './labeled-namespaces.ts';
import {
  type PlayedNamespace,
  type PlayedNamespaceOptions,
  playedNamespace,
} from './played-namespace.ts';

export interface PlayedNamespacesOptions extends Omit<PlayedNamespaceOptions, 'onLeft'> {
  /** Namespaces whose Simulations are always played. */
  readonly namespaces: readonly string[];
  /** A label selector. Simulations of matching namespaces are played too. */
  readonly selector?: string;
}

/** The namespaces whose Simulations are played, and the Simulations and Jobs in them. */
export interface PlayedNamespaces {
  /** The Simulations by `namespace/name`, like the Jobs. */
  readonly simulations: ReadonlyMap<string, Simulation>;
  readonly jobs: ReadonlyMap<string, Job>;
  /** Returns the number of namespaces that are played, and of those without the operator's Roles. */
  counts(): Record<'played' | 'refused', number>;
  /** Resolves when the state of each namespace is known. */
  readonly synced: Promise<void>;
  /** Resolves after the signal has aborted and all work has finished. */
  readonly ended: Promise<void>;
}

/** Watches the Simulations and Jobs of the given namespaces, and of those that match the selector. */
export function playedNamespaces(
  cluster: Cluster,
  options: PlayedNamespacesOptions,
): PlayedNamespaces {
  const { namespaces, selector, notice, signal, pause } = options;
  const simulations = new Map<string, Simulation>();
  const jobs = new Map<string, Job>();
  const entered = new Map<string, PlayedNamespace>();
  const common = { notice, signal, pause };

  function enter(namespace: string): void {
    if (entered.has(namespace)) {
      entered.get(namespace)?.reopen();
      return;
    }
    const one = playedNamespace(cluster, namespace, {
      onSimulation: keptIn(simulations, options.onSimulation),
      onJob: keptIn(jobs, options.onJob),
      onLeft: () => void entered.delete(namespace),
      ...common,
    });
    entered.set(namespace, one);
  }

  for (const namespace of namespaces) enter(namespace);
  const labeled =
    selector === undefined
      ? null
      : labeledNamespaces(cluster, {
          selector,
          onLabeled: enter,
          onUnlabeled(namespace) {
            if (!namespaces.includes(namespace)) entered.get(namespace)?.close();
          },
          ...common,
        });

  const all = (what: 'settled' | 'ended') =>
    Promise.all([...entered.values()].map((one) => one[what])).then(() => {});
  return {
    simulations,
    jobs,
    counts() {
      const states = [...entered.values()].map(({ state }) => state);
      const count = (wanted: string) => states.filter((state) => state === wanted).length;
      return { played: count('played'), refused: count('refused') };
    },
    synced: Promise.resolve(labeled?.synced).then(() => all('settled')),
    ended: Promise.resolve(labeled?.ended).then(() => all('ended')),
  };
}

/** Returns a handler that keeps the objects of a watch in a map and passes each change on. */
function keptIn<T>(objects: Map<string, T>, onChange: (key: string, object: T | null) => void) {
  return (key: string, object: T | null) => {
    if (object === null) objects.delete(key);
    else objects.set(key, object);
    onChange(key, object);
  };
}
