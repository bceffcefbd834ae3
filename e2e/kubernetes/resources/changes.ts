import { report } from '../../../testing/report.ts';
import { type Answer, attempt, simulation } from './attempts.ts';
import { VALUES } from './cases.ts';

const { suspend, ttlSecondsAfterFinished, ...immutable } = VALUES;
const mutable = { suspend, ttlSecondsAfterFinished };

/** Checks that all fields except for two are immutable: they cannot be changed, removed or added. */
export function changes(): void {
  const firsts = Object.entries(VALUES).map(([field, [first]]) => [field, first]);
  const { parallelism, nodes, moduleSha256, keep, ...hosts } = Object.fromEntries(firsts);
  const { nodesPerHost, tls, ...memory } = { ...hosts, parallelism, deployment: 'memory' };
  const generated = { nodes, graphSelector: undefined, suspend: true };
  const module = { protocol: 'mine', moduleSha256 };
  const kept = { deployment: 'node-services', keep, suspend: true };
  for (const [name, spec] of Object.entries({ bare: {}, hosts, memory, generated, module, kept })) {
    attempt(['create', '-f', '-'], simulation(spec, name));
  }
  for (const [field, [first, second]] of Object.entries(immutable)) {
    const full =
      { parallelism: 'memory', nodes: 'generated', moduleSha256: 'module', keep: 'kept' }[field] ??
      'hosts';
    const tries = [patch(full, field, { op: 'replace', value: second })];
    if (field !== 'graphSelector') {
      tries.push(patch(full, field, { op: 'remove' }));
      tries.push(patch('bare', field, { op: 'add', value: first }));
    }
    const words = `spec.${field} cannot be changed: create a Simulation with another name`;
    const wrong = tries.filter(({ failed, said }) => !failed || !said.includes(words));
    report(
      `rejected: ${field} changed, removed, added`,
      wrong.map(({ said }) => said),
    );
  }
  for (const [field, [first, second]] of Object.entries(mutable)) {
    const tries = [
      patch('hosts', field, { op: 'replace', value: second }),
      patch('hosts', field, { op: 'remove' }),
      patch('bare', field, { op: 'add', value: first }),
    ];
    const wrong = tries.filter(({ failed }) => failed);
    report(
      `accepted: ${field} changed, removed, added`,
      wrong.map(({ said }) => said),
    );
  }

  const keys = { op: 'replace', value: { other: 1, list: [1, 'x'] } };
  const { said } = patch('hosts', 'parameters', keys, {
    path: '/spec/suspend',
    op: 'replace',
    value: false,
  });
  const isSaid = said.includes('spec.parameters cannot be changed');
  report(
    'rejected: other keys of parameters together with an allowed change',
    isSaid ? [] : [said],
  );
}

/** Returns the API server's response to another value of a field. A merge patch would keep old keys of maps. */
function patch(name: string, field: string, operation: object, ...more: object[]): Answer {
  const operations = JSON.stringify([{ path: `/spec/${field}`, ...operation }, ...more]);
  return attempt(['patch', 'sim', name, '--type=json', '-p', operations, '--dry-run=server']);
}
