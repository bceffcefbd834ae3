import { mkdtempSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import {
  type Client,
  Code,
  ConnectError,
  createClient,
  createRouterTransport,
} from '@connectrpc/connect';
import * as assert from 'uvu/assert';
import { SimulationService } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import type { GraphSource } from '../../../../graph/index.ts';
import { createMeasurer, type FinishedSimulation } from '../../../../simulator/index.ts';
import type { HistoryKind } from '../../../../simulator/manifests/create-manifest.ts';
import { simulationSpec } from '../../../../simulator/model/settings.ts';
import type { Strategies } from '../../../../simulator/model/strategies.ts';
import { planOne } from '../../../../simulator/plan/plan.fixture.ts';
import { openStrategies } from '../../../../simulator/plugins/index.ts';
import { readResources } from '../../../../simulator/requests/index.ts';
import { runSimulations } from '../../../../simulator/run/run.ts';
import { createDirectoryStorage, type Storage } from '../../../../storage/index.ts';
import { runHandlers } from '../../replay/index.ts';
import { createCalls } from '../calls.ts';
import { openStoredReader, type StoredReaderOptions } from './index.ts';

const KARATE = fileURLToPath(new URL('../../../../../examples/karate.yaml', import.meta.url));

/** For tests: reads the karate club. */
export async function karate(): Promise<GraphSource> {
  return (await readResources([KARATE])).graphs[0];
}

/** For tests: calls `use` with an empty folder, and deletes it afterwards. */
export async function inResults<T>(
  use: (storage: Storage, path: string) => Promise<T>,
): Promise<T> {
  const path = mkdtempSync(join(tmpdir(), 'gossip-'));
  try {
    return await use(createDirectoryStorage(join(path, 'results')), path);
  } finally {
    await rm(path, { recursive: true, maxRetries: 5 });
  }
}

/** The options of a test simulation. */
export interface StoredSetup {
  readonly spec?: object;
  readonly graphs?: readonly GraphSource[];
  readonly history?: HistoryKind;
  readonly strategies?: Strategies;
  readonly seed?: number;
}

/** For tests: runs a simulation like `gossip run`: 6 runs per execution on the karate club, with seed 7. */
export async function runInto(
  storage: Storage,
  algorithm: string,
  { spec, graphs, history, strategies = openStrategies(), seed = 7 }: StoredSetup = {},
): Promise<FinishedSimulation> {
  const simulation = {
    name: `club-${algorithm.replaceAll('_', '-')}`,
    place: 'the test',
    spec: simulationSpec.parse({
      graphSelector: { matchLabels: {} },
      algorithm,
      repetitions: 6,
      randomInitialization: true,
      ...spec,
    }),
  };
  const plan = await planOne(simulation, graphs ?? [await karate()], strategies, seed);
  const notice = () => {};
  const [finished] = await runSimulations([plan], {
    storage,
    measurer: createMeasurer({ jobs: 1, exact: true, sample: null, notice }),
    jobs: 1,
    processes: null,
    history: history ?? null,
    sample: null,
    timestamp: '2026-11-23-01-02-03',
    signal: new AbortController().signal,
    notice,
    onRun: () => {},
  });
  return finished;
}

/** For tests: returns a client of the handlers for a storage. */
export function reader(
  storage: Storage,
  options: Partial<StoredReaderOptions> = {},
): Client<typeof SimulationService> {
  const { handlers, openRun } = openStoredReader({
    storage,
    strategies: openStrategies(),
    graphs: new Map(),
    ended: () => 0,
    signal: new AbortController().signal,
    notice: () => {},
    ...options,
  });
  const { interceptor } = createCalls(() => {});
  const transport = createRouterTransport(
    (router) =>
      router.service(SimulationService, { ...handlers, ...runHandlers({ open: openRun }) }),
    { router: { interceptors: [interceptor] } },
  );
  return createClient(SimulationService, transport);
}

/** For tests: checks the code of a failed call, and returns its message. */
export async function refused(call: Promise<unknown>, code: Code): Promise<string> {
  const error = await call.then(
    () => assert.unreachable(`${Code[code]} was expected`),
    (error) => ConnectError.from(error),
  );
  assert.is(Code[(error as ConnectError).code], Code[code], String(error));
  return (error as ConnectError).rawMessage;
}
