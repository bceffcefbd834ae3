import { shellWord } from '../../../base/errors/index.ts';
import type { Cluster } from '../api/index.ts';

/**
 * Returns the kubectl command that deletes the given objects. If the user chose a kubeconfig context, the command
 * includes `--context`. Without that flag, the command could delete objects in a different cluster.
 */
export function deleteCommand(
  { context }: Pick<Cluster, 'context'>,
  namespace: string,
  kind: 'simulation' | 'graph',
  ...names: string[]
): string {
  const chosen = context === undefined ? [] : ['--context', context];
  return ['kubectl', 'delete', kind, ...names, '-n', namespace, ...chosen].map(shellWord).join(' ');
}
