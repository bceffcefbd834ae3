import { shellWord } from '../../../base/errors/index.ts';
import type { Cluster } from '../api/index.ts';

/** Returns the command that deletes objects. It names a chosen context, or else it would delete them in another cluster. */
export function deleteCommand(
  { context }: Pick<Cluster, 'context'>,
  namespace: string,
  kind: 'simulation' | 'graph',
  ...names: string[]
): string {
  const chosen = context === undefined ? [] : ['--context', context];
  return ['kubectl', 'delete', kind, ...names, '-n', namespace, ...chosen].map(shellWord).join(' ');
}
