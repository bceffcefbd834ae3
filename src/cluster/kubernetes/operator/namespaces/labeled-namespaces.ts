import { type Cluster, NAMESPACE, type Namespace, watchAll } from '../../api/index.ts';
import { untilAllowed } from './until-allowed.ts';

export interface LabeledNamespacesOptions {
  /** A label selector in the syntax of kubectl's `-l`. */
  readonly selector: string;
  /** Called for each change of a namespace that matches the selector. */
  readonly onLabeled: (namespace: string) => void;
  /** Called when a namespace no longer matches, or is being deleted. */
  readonly onUnlabeled: (namespace: string) => void;
  readonly notice: (text: string) => void;
  readonly signal: AbortSignal;
  /** Milliseconds between two attempts to read namespaces while this is forbidden. */
  readonly pause?: number;
}

const PAUSE = 5000;

/** Watches the namespaces that match a label selector until the signal aborts. */
export function labeledNamespaces(
  cluster: Cluster,
  options: LabeledNamespacesOptions,
): { readonly synced: Promise<void>; readonly ended: Promise<void> } {
  const { selector, onLabeled, onUnlabeled, notice, signal, pause = PAUSE } = options;
  const { promise: synced, resolve: settle } = Promise.withResolvers<void>();

  function onRefused(): void {
    settle();
    notice(
      `--namespace-selector ${selector}: the operator is not allowed to read namespaces; install deploy/cluster-reader, which has the ClusterRole; trying again …`,
    );
  }

  function onChange(key: string, namespace: Namespace | null): void {
    const name = key.slice('/'.length);
    if (namespace === null || namespace.metadata?.deletionTimestamp) onUnlabeled(name);
    else onLabeled(name);
  }

  async function follow(): Promise<void> {
    // The namespace `default` exists in every cluster.
    const look = () => cluster.get(NAMESPACE, { name: 'default' }, { signal });
    await untilAllowed(look, { onRefused, notice, signal, pause });
    const watching = { namespaces: null, labels: selector, onChange, notice, signal };
    const { synced, ended } = watchAll<Namespace>(cluster, NAMESPACE, watching);
    await synced.finally(settle).finally(() => ended);
  }

  const ended = follow().catch((error) => {
    settle();
    if (!signal.aborted) throw error;
  });
  return { synced, ended };
}
