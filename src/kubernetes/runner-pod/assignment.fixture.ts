import { join } from 'node:path';
import * as assert from 'uvu/assert';
import { parse } from 'yaml';
import { filesBelow, gossip, graphYaml, inFolder } from '../../apps/cli/command.fixture.ts';
import type { Assignment } from '../../simulator/manifests/assignment.ts';
import { simulationSpec } from '../../simulator/model/settings.ts';
import { planOne } from '../../simulator/plan/plan.fixture.ts';
import { openStrategies } from '../../simulator/plugins/index.ts';
import { readResources } from '../../simulator/requests/resources.ts';
import { createDirectoryStorage } from '../../storage/index.ts';
import type { AssignmentDependencies } from './dependencies.ts';
import { type AssignmentResult, executeAssignment } from './execute-assignment.ts';
import { createProgressTracker } from './progress.ts';

export const NAMESPACE = 'lab';

export function ringLines(nodes: number): string[] {
  return Array.from({ length: nodes }, (_, node) =>
    node === nodes - 1 ? `${node} 0` : `${node} ${node + 1}`,
  );
}

/** For tests: Graph resources by name, as YAML. */
export const GRAPHS: Readonly<Record<string, string>> = {
  // Its name comes last, but its file first; its nodes and properties are in no order.
  wheel: graphYaml(
    'wheel',
    [...ringLines(11).map((line, node) => (node === 3 ? `${line} 20 8` : line)), '20'],
    'graphProperties:',
    '  size: "12"',
    '  density: "0.2"',
  ),
  ring: graphYaml('ring', ringLines(16), 'graphType: cycle'),
};

/** The spec of a Simulation on these graphs: two combinations of parameters with five runs each. */
const SPEC = {
  graphSelector: { matchLabels: { series: 'tests' } },
  algorithm: 'weighted_factor_memory',
  favor: 'outside',
  factor: [1.5, 3],
  repetitions: 5,
  seed: 11,
  simulationProperties: { purpose: 'parts', author: 'a test' },
};

let asItIs: Promise<Omit<Assignment, 'play'>> | null = null;
let leftByRun: Promise<Record<string, string>> | null = null;

/** For tests: returns a Simulation as the operator accepts it, without `play`. */
export function accepted(more?: object): Promise<Omit<Assignment, 'play'>> {
  if (more !== undefined) return accept(more);
  asItIs ??= accept({});
  return asItIs;
}

async function accept(more: object): Promise<Omit<Assignment, 'play'>> {
  const spec = simulationSpec.required({ seed: true }).parse({ ...SPEC, ...more });
  return inFolder(filesOf(more), async (folder) => {
    const { graphs } = await readResources([join(folder, 'graphs.yaml')]);
    const simulation = { name: 'sim', spec, place: 'a test' };
    const plan = await planOne(simulation, graphs, openStrategies(), spec.seed);
    return {
      simulation: { name: 'sim', namespace: NAMESPACE, uid: '1-2-3' },
      spec,
      ...(!('redraw' in more) && { hasDefaultRedraw: true as const }),
      timestamp: '2026-01-02-03-04-05',
      graphs: plan.graphs.map(({ source, sha256 }) => ({ name: source.name, sha256 })),
      results: 'somewhere',
      strategies: false,
    };
  });
}

/** For tests: returns the files that `gossip run` writes for the same Simulation. */
export function runAtOnce(): Promise<Record<string, string>> {
  leftByRun ??= inFolder(filesOf({}), async (folder) => {
    const results = join(folder, 'results');
    const { code, stderr } = await gossip('run', folder, '--results', results);
    if (code !== 0) throw new Error(stderr);
    return comparable(results);
  });
  return leftByRun;
}

function filesOf(more: object): Record<string, string> {
  const resource = {
    apiVersion: 'gossip.io/v1',
    kind: 'Simulation',
    metadata: { name: 'sim' },
    spec: { ...SPEC, ...more },
  };
  const graphs = Object.values(GRAPHS).join('---\n');
  return { 'graphs.yaml': graphs, 'simulation.yaml': JSON.stringify(resource) };
}

/**
 * For tests: returns the files below a folder, without timings, temporary files, timestamps and the origin of the
 * graphs.
 */
export function comparable(folder: string): Record<string, string> {
  return Object.fromEntries(
    Object.entries(filesBelow(folder))
      .filter(([path]) => !/timings\.csv$|\.tmp$/.test(path))
      .map(([path, text]) => [
        path,
        text
          .replace(/"timestamp": "[-0-9]+"/, '"timestamp": ""')
          .replace(/"file": "[^"]+"/g, '"file": ""'),
      ]),
  );
}

/** For tests: returns the dependencies of a runner in this process that writes its results to a folder. */
export function dependencies(
  folder: string,
  more: Partial<AssignmentDependencies> = {},
): AssignmentDependencies {
  return {
    // The API server returns maps sorted by key.
    readGraph: async (_, name) => sorted(parse(GRAPHS[name])),
    storage: createDirectoryStorage(folder),
    strategies: openStrategies(),
    worker: 0,
    jobs: 1,
    identity: { token: 'secret' },
    domain: 'cluster.test',
    hostPort: 0,
    lookup: () => Promise.reject(new Error('there is no host')),
    progress: createProgressTracker(),
    signal: new AbortController().signal,
    notice() {},
    ...more,
  };
}

function sorted(value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  const entries = Object.entries(value).map(([key, inner]) => [key, sorted(inner)] as const);
  return Object.fromEntries(entries.sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** For tests: runs as one of several workers that write to a folder. */
export async function work(
  folder: string,
  workers: number,
  worker: number,
  more?: Partial<AssignmentDependencies>,
): Promise<AssignmentResult> {
  const play = { on: 'memory', workers } as const;
  const assignment = { ...(await accepted()), play };
  return executeAssignment(assignment, dependencies(folder, { worker, ...more }));
}

/** For tests: compares files. On a difference, it shows only the paths. */
export function assertSame(files: Record<string, string>, expected: Record<string, string>): void {
  assert.equal(Object.keys(files), Object.keys(expected));
  assert.equal(
    Object.keys(expected).filter((path) => files[path] !== expected[path]),
    [],
  );
}
