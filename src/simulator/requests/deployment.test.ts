import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { LABELS } from '../../kubernetes/operator/names.ts';
import { simulationResource, splitResourceSpec } from './simulation-resource.ts';

function parse(spec: object, more: object = {}) {
  return simulationResource.safeParse({
    apiVersion: 'gossip.io/v1',
    kind: 'Simulation',
    metadata: { name: 's' },
    spec: { graphSelector: { matchLabels: { name: 'g' } }, ...spec },
    ...more,
  });
}

/** Returns the first problem of a spec as `field: message`, or ''. */
function wrong(spec: object): string {
  const { error } = parse(spec);
  return error?.issues.map(({ path, message }) => `${path.join('.')}: ${message}`).join() ?? '';
}

test('splits a spec into the simulation and the settings for a cluster', () => {
  const { data } = parse({ repetitions: 3, deployment: 'memory', parallelism: 4, suspend: true });
  const { spec, deployment } = splitResourceSpec(data!.spec);
  assert.equal(deployment, { deployment: 'memory', parallelism: 4, suspend: true });
  assert.is(spec.repetitions, 3);
  assert.not('deployment' in spec);
});

test('accepts a Simulation that was copied from a cluster with its status', () => {
  assert.ok(parse({}, { status: { state: 'Complete' } }).success);
});

test('refuses fields of the other kind of deployment', () => {
  assert.is(wrong({ nodesPerHost: 2 }), '');
  assert.is(wrong({ nodesPerHost: 2, deployment: 'hosts' }), '');
  assert.is(wrong({ parallelism: 2, deployment: 'memory' }), '');
  assert.match(wrong({ nodesPerHost: 2, deployment: 'memory' }), /^spec.nodesPerHost: it is valid/);
  assert.match(
    wrong({ parallelism: 2 }),
    /^spec.parallelism: it is valid only with "deployment: memory"/,
  );
  assert.match(wrong({ parallelism: 2, deployment: 'hosts' }), /^spec.parallelism: it is valid/);
  assert.match(wrong({ tls: false, deployment: 'memory' }), /^spec.tls: it is valid/);
});

test('reads tls: off the same as text and as false', () => {
  for (const [written, tls] of Object.entries({ off: false, on: true })) {
    assert.is(parse({ tls: written }).data?.spec.tls, tls);
    assert.is(parse({ tls }).data?.spec.tls, tls);
  }
  assert.match(wrong({ tls: 'no' }), /^spec.tls: /);
});

test('refuses labels and annotations that are reserved for the operator', () => {
  for (const field of ['labels', 'annotations']) {
    for (const key of [...Object.values(LABELS), 'gossip.io/x', 'batch.kubernetes.io/job-name']) {
      assert.match(
        wrong({ pod: { [field]: { [key]: 'x' } } }),
        `spec.pod.${field}: these keys are reserved`,
      );
    }
    for (const key of ['app.kubernetes.io/part-of', 'not-gossip.io/x', 'team']) {
      assert.is(wrong({ pod: { [field]: { [key]: 'x' } } }), '');
    }
  }
  const apparmor = 'container.apparmor.security.beta.kubernetes.io/node';
  assert.match(
    wrong({ pod: { annotations: { [apparmor]: 'unconfined' } } }),
    /these keys are reserved/,
  );
});

test('accepts quantities as text and as whole numbers', () => {
  const requests = { cpu: 1, memory: '64Mi', 'example.com/gpu': '0' };
  const { data } = parse({ pod: { resources: { requests } } });
  assert.equal(data!.spec.pod?.resources?.requests, { ...requests, cpu: '1' });
  for (const cpu of ['', 'x', '-1', '1 Gi', '1e', 0.5, -1, true]) {
    const said = wrong({ pod: { resources: { limits: { cpu } } } });
    assert.match(said, /^spec\.pod\.resources\.limits\.cpu: a quantity must be/, String(cpu));
  }
});

test('limits the size of maps, lists and texts', () => {
  const keys = (count: number) =>
    Object.fromEntries(Array.from({ length: count }, (_, index) => [`k${index}`, 'x']));
  const cases: [object, RegExp][] = [
    [{ graphSelector: { matchLabels: keys(101) } }, /matchLabels: more than 100 entries/],
    [{ parameters: keys(101) }, /spec\.parameters: more than 100 entries/],
    [{ simulationProperties: keys(1001) }, /simulationProperties: more than 1000 entries/],
    [{ pod: { labels: keys(101) } }, /pod\.labels: more than 100 entries/],
    [{ pod: { nodeSelector: { ['k'.repeat(318)]: 'x' } } }, /nodeSelector.*at most 317 characters/],
    [{ pod: { labels: { k: 'x'.repeat(64) } } }, /pod\.labels\.k: /],
    [{ factor: Array(1001).fill(1) }, /spec\.factor: /],
    [{ strategies: '' }, /spec\.strategies: /],
  ];
  for (const [spec, said] of cases) assert.match(wrong(spec), said);
  assert.is(wrong({ parameters: keys(100), simulationProperties: keys(1000) }), '');
});

test.run();
