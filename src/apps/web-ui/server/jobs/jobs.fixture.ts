import { mkdtempSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  type Client,
  Code,
  ConnectError,
  createClient,
  createRouterTransport,
} from '@connectrpc/connect';
import * as assert from 'uvu/assert';
import {
  type Job,
  JobState,
  type Problem,
  ProblemSchema,
  SimulationService,
} from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { createJobs, type Jobs, type JobsOptions, jobHandlers } from './index.ts';

/** A client of the handlers, with their jobs and results folder. */
export interface Started {
  readonly client: Client<typeof SimulationService>;
  readonly jobs: Jobs;
  readonly results: string;
  /** Messages for the operator. */
  readonly notices: string[];
}

/** For tests: creates jobs with a temporary results folder. `end` stops the jobs and deletes the folder. */
export function openJobs(
  options: Partial<JobsOptions> = {},
): Started & { readonly end: () => Promise<void> } {
  const folder = mkdtempSync(join(tmpdir(), 'gossip-'));
  const results = join(folder, 'results');
  const notices: string[] = [];
  const jobs = createJobs({
    results,
    environment: process.env,
    strategies: [],
    protocols: [],
    limits: { nodes: 0, runs: 0, atOnce: 1, waiting: 0 },
    graphOf: () => Promise.reject(new ConnectError('there is none', Code.NotFound)),
    notice: (text) => notices.push(text),
    ...options,
  });
  const transport = createRouterTransport((router) =>
    router.service(SimulationService, jobHandlers(jobs)),
  );
  return {
    client: createClient(SimulationService, transport),
    jobs,
    results,
    notices,
    async end() {
      await jobs.stop();
      await rm(folder, { recursive: true, maxRetries: 5 });
    },
  };
}

/** For tests: calls `use` with openJobs, and cleans up afterwards. */
export async function withJobs(
  options: Partial<JobsOptions>,
  use: (started: Started) => Promise<void>,
): Promise<void> {
  const started = openJobs(options);
  try {
    await use(started);
  } finally {
    await started.end();
  }
}

/** For tests: a file of a request. */
export function file(name: string, content: string | Uint8Array) {
  return {
    name,
    content: typeof content === 'string' ? new TextEncoder().encode(content) : content.slice(),
  };
}

/** For tests: a Simulation resource on the graph of this name, with these lines in its spec. */
export function simulationYaml(name: string, graph: string, ...lines: string[]): string {
  const all = ['graphSelector:', '  matchLabels:', `    name: ${graph}`, ...lines];
  return `apiVersion: gossip.io/v1\nkind: Simulation\nmetadata:\n  name: ${name}\nspec:\n${all
    .map((line) => `  ${line}\n`)
    .join('')}`;
}

/** For tests: a graph in two parts. Its nodes never agree. */
export const PARTS = file('parts.txt', '0 1\n2 3\n');
/** For tests: a Simulation on this graph that runs forever. */
export function endless(name: string) {
  const lines = ['maxRounds: 1000000000', 'until: {fixed: 1000000000}', 'seed: 1'];
  return file(`${name}.yaml`, simulationYaml(name, 'parts', ...lines));
}

/** For tests: follows a simulation until it ends, and returns its last state. */
export async function ended({ client }: Started, id: string): Promise<Job> {
  let last: Job | undefined;
  for await (const { job } of client.followSimulation({ id })) last = job;
  assert.ok(last!.state > JobState.PLAYING);
  return last!;
}

/** For tests: returns the error of a call that must fail. */
export async function refused(
  call: Promise<unknown>,
): Promise<{ readonly code: Code; readonly text: string; readonly problems: Problem[] }> {
  const error = await call.then(
    () => assert.unreachable('nothing was refused'),
    (reason) => ConnectError.from(reason),
  );
  const { code, rawMessage } = error!;
  return { code, text: rawMessage, problems: error!.findDetails(ProblemSchema) };
}
