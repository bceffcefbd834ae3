/** Permissions of accounts, as the API server reports them. */
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { kubectl, NAMESPACE } from '../../../testing/kubernetes/kubectl.ts';

/** Columns of `kubectl auth can-i --list`: resource, non-resource URLs, names, verbs. */
const LINE = /^(\S*)\s+\[(.*?)\]\s+\[(.*?)\]\s+\[(.*?)\]$/;

/** Returns the name of a service account for the API server. */
export function account(namespace: string, name: string): string {
  return `system:serviceaccount:${namespace}:${name}`;
}

/**
 * Returns all permissions of an account in a namespace, as sorted lines `resource[/name]: verbs`. Paths such as
 * /healthz are omitted.
 */
export function rightsOf(who: string, namespace = NAMESPACE): string[] {
  const said = kubectl(['-n', namespace, 'auth', 'can-i', '--list', '--no-headers', '--as', who]);
  const rights: string[] = [];
  for (const line of said.trimEnd().split('\n')) {
    const [, resource, , names, verbs] = LINE.exec(line.trimEnd()) ?? [];
    if (resource === undefined) throw new Error(`kubectl says what is not understood: ${line}`);
    if (resource === '') continue;
    const sorted = verbs.split(' ').sort().join(' ');
    for (const name of names === '' ? [''] : names.split(' ')) {
      rights.push(`${resource}${name === '' ? '' : `/${name}`}: ${sorted}`);
    }
  }
  return rights.sort();
}

/** Checks one permission of an account, with the arguments of `kubectl auth can-i`. */
export function may(who: string, asked: readonly string[]): boolean {
  const args = ['-n', NAMESPACE, 'auth', 'can-i', ...asked, '--as', who];
  const { stdout, stderr } = spawnSync('kubectl', args, { encoding: 'utf8' });
  const [answer] = stdout.split(/\s/);
  if (answer !== 'yes' && answer !== 'no') throw new Error(`kubectl says ${stdout}${stderr}`);
  return answer === 'yes';
}

/**
 * Writes a kubeconfig for a service account, with a token that is valid for an hour and the namespace of the checks.
 */
export function writeKubeconfig(name: string, file: string): void {
  const token = kubectl(['-n', NAMESPACE, 'create', 'token', name]).trim();
  const mine = JSON.parse(kubectl(['config', 'view', '--raw', '--minify', '-o', 'json']));
  const [{ name: cluster }] = mine.clusters;
  const theirs = {
    ...mine,
    users: [{ name, user: { token } }],
    contexts: [{ name, context: { cluster, user: name, namespace: NAMESPACE } }],
    'current-context': name,
  };
  writeFileSync(file, JSON.stringify(theirs), { mode: 0o600 });
}
