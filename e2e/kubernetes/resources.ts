// node e2e/kubernetes/resources.ts: checks which Graphs and Simulations the API server of the cluster that KUBECONFIG
// names accepts and rejects. Applies the CRDs in deploy/base/crds first. Needs no operator.
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { graphResource } from '../../src/graph/formats/index.ts';
import { simulationStatus } from '../../src/kubernetes/operator/status.ts';
import { simulationResource } from '../../src/simulator/requests/index.ts';
import { publicData } from '../../testing/public-data.ts';
import { exitCode, report, skip } from '../../testing/report.ts';
import {
  attempt,
  graph,
  kubectl,
  NAMESPACE,
  type Resource,
  simulation,
  sorted,
} from './resources/attempts.ts';
import {
  badGraphs,
  badSimulations,
  goodGraphs,
  goodSimulations,
  STATUS,
} from './resources/cases.ts';
import { changes } from './resources/changes.ts';

const PUBLISHED = publicData('published/example');

kubectl(['apply', '--server-side', '--force-conflicts', '-f', 'deploy/base/crds']);
kubectl(['wait', '--for=condition=Established', '-f', 'deploy/base/crds']);
kubectl(['delete', 'namespace', NAMESPACE, '--ignore-not-found']);
kubectl(['create', 'namespace', NAMESPACE]);
try {
  published();
  for (const [what, spec, name] of goodGraphs) takes(what, graph(spec, name));
  for (const [what, spec, name] of goodSimulations) takes(what, simulation(spec, name));
  for (const [what, spec, words] of badGraphs) refuses(what, graph(spec), words);
  for (const [what, spec, words] of badSimulations) refuses(what, simulation(spec), words);
  longName();
  unknownAlgorithm();
  changes();
  status();
} finally {
  kubectl(['delete', 'namespace', NAMESPACE]);
}
process.exitCode = exitCode();

/** Checks that the files of the published system can be applied unchanged, and that a second time changes nothing. */
function published(): void {
  if (!existsSync(PUBLISHED)) {
    skip('the published example applies unchanged', `${PUBLISHED} is missing`);
    return;
  }
  const files = readdirSync(PUBLISHED).filter((file) => file.endsWith('.yaml'));
  const isSimulation = (file: string) => file.startsWith('simulation');
  // Applies them separately, so that no operator starts to run.
  for (const group of [files.filter(isSimulation), files.filter((file) => !isSimulation(file))]) {
    const named = group.flatMap((file) => ['-f', join(PUBLISHED, file)]);
    const created = attempt(['apply', '--validate=strict', ...named]).said;
    const again = attempt(['apply', '--validate=strict', ...named]).said;
    const wrong: string[] = [];
    if (created.match(/ created$/gm)?.length !== group.length) wrong.push(created);
    if (again.match(/ unchanged$/gm)?.length !== group.length) wrong.push(again);
    attempt(['delete', ...named]);
    report(
      `${group.length} files of the original Python implementation apply, and a second time changes nothing`,
      wrong,
    );
  }
}

/**
 * Checks that the API server accepts a resource, stores it unchanged, and accepts it again. Files may contain it too.
 */
function takes(what: string, resource: Resource): void {
  const wrong: string[] = [];
  const apply = ['apply', '--validate=strict', '--server-side', '-f', '-', '-o', 'json'];
  const first = attempt(apply, resource);
  const again = attempt(apply, resource);
  if (first.failed || again.failed) wrong.push(first.said, again.said);
  else {
    const kept = JSON.parse(first.said);
    const later = JSON.parse(again.said);
    if (sorted(kept.spec) !== sorted(resource.spec)) wrong.push(`kept: ${sorted(kept.spec)}`);
    if (kept.metadata.generation !== later.metadata.generation) wrong.push('it changed');
    if (!schemaOf(resource).safeParse(kept).success)
      wrong.push('our schema rejects the stored resource');
  }
  if (!schemaOf(resource).safeParse(resource).success) wrong.push('our schema rejects it');
  attempt(['delete', '-f', '-'], resource);
  report(`taken: ${what}`, wrong);
}

/** Checks that the API server rejects a resource with these words, and that files may not contain it either. */
function refuses(what: string, resource: Resource, words: RegExp): void {
  const { failed, said } = attempt(['create', '--validate=strict', '-f', '-'], resource);
  const wrong = failed && words.test(said) ? [] : [said];
  if (schemaOf(resource).safeParse(resource).success) wrong.push('our schema accepts it');
  report(`refused: ${what}`, wrong);
}

function schemaOf({ kind }: Resource) {
  return kind === 'Graph' ? graphResource : simulationResource;
}

/** Checks the limit of 63 characters. Names in files may be longer, because they are not part of object names. */
function longName(): void {
  const { failed, said } = attempt(['create', '-f', '-'], simulation({}, 'x'.repeat(64)));
  const words = /metadata\.name: .*a Simulation's name can have at most 63 characters/;
  report('refused: a name of 64 characters', failed && words.test(said) ? [] : [said]);
}

/** Checks unknown algorithms. Files may use them, because --strategies may define them. */
function unknownAlgorithm(): void {
  const { failed, said } = attempt(['create', '-f', '-'], simulation({ algorithm: 'defualt' }));
  const isRefused = failed && /spec\.algorithm: .*unknown algorithm/.test(said);
  report('refused: an unknown algorithm', isRefused ? [] : [said]);
}

/** Checks that only the operator can write a status, and that it has a schema. */
function status(): void {
  const write = (status: object, ...more: readonly string[]) => {
    const patch = JSON.stringify({ status });
    return attempt(['patch', 'sim', 'told', '--type=merge', '-p', patch, '-o', 'json', ...more]);
  };
  const state = 'Complete';
  attempt(['create', '-f', '-'], { ...simulation({}, 'told'), status: { state } });
  write({ state });
  const { said } = attempt(['get', 'sim', 'told', '-o', 'jsonpath={.status.state}']);
  report('the status in a Simulation is ignored', said === state ? [said] : []);

  const alone = ['--subresource=status', '--dry-run=server'];
  const written = write(STATUS, ...alone);
  const kept = written.failed ? null : JSON.parse(written.said).status;
  const isWhole = sorted(kept) === sorted(STATUS) && simulationStatus.safeParse(kept).success;
  report('a status that is written separately is stored completely', isWhole ? [] : [written.said]);
  const unknown = write({ state: 'Asleep' }, ...alone).said;
  const words = /status\.state: Unsupported value: "Asleep"/;
  report('rejected: an unknown state', words.test(unknown) ? [] : [unknown]);

  const header = attempt(['get', 'sim', '-o', 'wide']).said.split('\n')[0];
  const columns = /^NAME +STATE +PROGRESS +ALGORITHM +AGE +DEPLOYMENT +SEED +RESULTS +MESSAGE *$/;
  report('kubectl get sim has its columns', columns.test(header) ? [] : [header]);
}
