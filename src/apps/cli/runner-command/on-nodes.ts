/** `gossip runner` on node services, which --hosts or the environment lists. */

import { isZeroWidth } from '../../../analysis/answer/format.ts';
import { parametersText } from '../../../analysis/compare/data/samples.ts';
import { summarize } from '../../../analysis/compare/questions/summarize.ts';
import { inputError } from '../../../base/errors/index.ts';
import { readSecret } from '../../../base/schema/secret.ts';
import { formatCount, visibleLine } from '../../../base/text/index.ts';
import { pickReading, READING_FIELDS } from '../../../graph/formats/index.ts';
import type { GraphSource } from '../../../graph/index.ts';
import { closeAll } from '../../../node/client.ts';
import { DEFAULT_REPETITIONS } from '../../../node/defaults.ts';
import { findNodeServices } from '../../../node/find.ts';
import { DEFAULT_PORT } from '../../../node/variables.ts';
import { connectToListed, waitForConnected } from '../../../runner/connect.ts';
import { checkRunnerNames, readRunnerEnvironment } from '../../../runner/environment.ts';
import { createNodeExecutor, type NodeProvider } from '../../../runner/executor.ts';
import { describeNodeSimulation, orderByGraph } from '../../../runner/from-graph.ts';
import { stopNodes } from '../../../runner/node-group.ts';
import { locateExecution, runOnNodes } from '../../../runner/run.ts';
import type { NodeSimulation, SimulationNode } from '../../../runner/simulation.ts';
import { rejectOwnClocks } from '../../../runner/verify.ts';
import type { Identity } from '../../../server/caller.ts';
import type { Endpoint } from '../../../server/endpoint.ts';
import { timestamp } from '../../../simulator/manifests/index.ts';
import { toFlag } from '../../../simulator/model/notation/to-flags.ts';
import { summarizeReadGraphs } from '../../../simulator/plan/index.ts';
import { requireOneGraph } from '../../../simulator/plan/node-services.ts';
import { tidyRow } from '../../../simulator/record/tidy-runs.ts';
import { hasNodeServices } from '../../../simulator/requests/deployment.ts';
import { parseRequest, readResources } from '../../../simulator/requests/index.ts';
import { guardedField, type RunRow, runsCsv } from '../../../simulator/results/index.ts';
import { openStorageToWrite } from '../../../storage/index.ts';
import { DEFAULT_RESULTS } from '../flags/flags.ts';
import { rejectMismatchedFlags } from '../flags/on-kubernetes-flags.ts';
import { simulationFlags } from '../flags/run-flags.ts';
import { guardToken, loadClientCredentials } from '../flags/tls-flags.ts';
import { DEFAULT_RETRIES } from '../run/command.ts';
import { printPictures } from '../run/locate-pictures.ts';
import { runFromFlags } from '../run/run-planned.ts';
import { forReader, notice, printRead } from '../terminal/print.ts';
import { watchRuns } from '../terminal/progress.ts';
import type { RunnerFlags } from './flags.ts';

/** The bucket that the runner of the original Python implementation always writes to. */
const ORIGINAL_RESULTS = 's3://simulations';
/** The flags that only hosts support, besides those of settings. */
const HOSTS_ONLY = [
  'from',
  'resume',
  'saveLatency',
  'nodesPerHost',
  'runsAtOnce',
  'strategies',
  'protocols',
  'programs',
  'exact',
  'baseline',
  'withMeasures',
] as const;

/** Runs a planned simulation on the node services at --hosts, and returns the exit code. */
export async function runPlanOnNodeServices(
  paths: readonly string[],
  flags: RunnerFlags,
  identity: Identity,
): Promise<number> {
  const { hosts = [], deployment, retries = DEFAULT_RETRIES } = flags;
  rejectMismatchedFlags({ deployment }, flags);
  if (flags.nodesPerHost !== undefined)
    throw inputError(
      '--nodes-per-host does not apply to node services that are running already: remove the flag',
    );
  const nodes = await findNodeServices(hosts, identity);
  const provider: NodeProvider = {
    connect: ({ graph }, signal) =>
      waitForConnected(orderByGraph(graph.source.graph, nodes), signal),
    close: async () => closeAll(nodes),
  };
  try {
    rejectOwnClocks(nodes);
    const code = await runFromFlags(paths, await withNodesDraw(paths, flags), (_, notice) => ({
      idleText: 'nothing ran on the node services',
      // Ordering fails unless the nodes are those of the graph.
      refuse: (plans) => void orderByGraph(requireOneGraph(plans).source.graph, nodes),
      describe: () => formatCount(nodes.length, 'node service'),
      createExecutor: async () => createNodeExecutor(provider, { retries, notice }),
    }));
    if (code === 0 && flags.stop) (await stopNodes(nodes)).forEach(notice);
    return code;
  } finally {
    await provider.close();
  }
}

/**
 * `gossip configure` writes `redraw: run` into the Simulation of nodes that draw for each run. Without it, their
 * variables hold the one start of all runs.
 */
async function withNodesDraw(paths: readonly string[], flags: RunnerFlags): Promise<RunnerFlags> {
  const { simulations } = await readResources(paths, pickReading(flags));
  const hasOneStart = simulations.some(
    ({ hasDefaultRedraw, deployment }) => hasDefaultRedraw && hasNodeServices(deployment ?? {}),
  );
  return hasOneStart ? { ...flags, redraw: flags.redraw ?? 'graph' } : flags;
}

/**
 * Simulates a graph file on the node services at --hosts, and returns the exit code.
 *
 * @param hostError the error from calling them as hosts
 */
export async function runOnNodeServices(
  paths: readonly string[],
  flags: RunnerFlags,
  identity: Identity,
  hostError: unknown,
): Promise<number> {
  const connected = await findNodeServices(flags.hosts!, identity, { hostError });
  try {
    const { repetitions, seed, maxRounds, name, ...others } = flags;
    const [wrong] = findHostFlags(others);
    if (wrong !== undefined) {
      throw inputError(
        `${wrong} does not apply to node services, which take their algorithm and start value from variables such as ALGORITHM and NODE_VALUE: remove ${wrong}, add --deployment node-services if gossip configure wrote those variables, or start hosts (gossip host)`,
      );
    }
    const source = await readOneGraph(paths, flags);
    const request = {
      name: parseRequest({ name }).name ?? source.name,
      source,
      repetitions: readSingle(flags, 'repetitions') ?? DEFAULT_REPETITIONS,
      seed: readSingle(flags, 'seed'),
    };
    const { simulation, nodes } = describeNodeSimulation(request, connected);
    return await runAndPrint(simulation, async () => nodes, {
      ...flags,
      results: flags.results ?? DEFAULT_RESULTS,
      maxRounds: readSingle(flags, 'maxRounds'),
    });
  } finally {
    closeAll(connected);
  }
}

/** Runs the simulation that the environment variables define, stops its nodes, and returns the exit code. */
export async function runFromEnvironment(
  paths: readonly string[],
  flags: RunnerFlags,
): Promise<number> {
  for (const warning of checkRunnerNames(process.env)) notice(warning);
  const { SIMULATION, NODES, MINIO_ENDPOINT } = process.env;
  if (SIMULATION === undefined && NODES === undefined) {
    throw inputError(
      'there are no hosts to run on: use --hosts host:port,…, or set the environment variables of the original Python runner (SIMULATION, NODES …)',
    );
  }
  const [wrong] = [
    ...paths,
    ...findHostFlags({ ...flags, maxRounds: undefined }, ['stop', 'deployment', ...READING_FIELDS]),
  ];
  if (wrong !== undefined) {
    throw inputError(
      `${wrong} requires --hosts: without --hosts, the simulation is defined entirely by environment variables`,
    );
  }
  const maxRounds = readSingle(flags, 'maxRounds');
  const { simulation, listed } = readRunnerEnvironment(process.env);
  const credentials = await loadClientCredentials(flags);
  let hasWarned = false;
  function readToken(endpoint: Endpoint): string {
    const token = readSecret('GOSSIP_TOKEN', process.env.GOSSIP_TOKEN);
    guardToken({ token, addresses: [endpoint], credentials }, flags, (text) => {
      if (!hasWarned) notice(text);
      hasWarned = true;
    });
    return token;
  }
  const { port = DEFAULT_PORT, results = MINIO_ENDPOINT ? ORIGINAL_RESULTS : DEFAULT_RESULTS } =
    flags;
  const connect = (signal: AbortSignal) =>
    connectToListed(listed, { port, readToken, credentials, signal });
  return runAndPrint(simulation, connect, { ...flags, results, maxRounds, stop: true });
}

function findHostFlags(flags: RunnerFlags, more: readonly (keyof RunnerFlags)[] = []): string[] {
  const given = [...HOSTS_ONLY, ...more].filter((name) => flags[name] !== undefined);
  return [...simulationFlags(flags), ...given.map(toFlag)];
}

function readSingle(
  flags: RunnerFlags,
  name: 'repetitions' | 'seed' | 'maxRounds',
): number | undefined {
  const { lists, fields } = parseRequest({ [name]: flags[name] });
  const [value, ...more] = lists[name] ?? [fields[name]];
  if (more.length === 0) return value as number | undefined;
  throw inputError(
    `${toFlag(name)} must be one number, because node services run a single simulation`,
  );
}

async function readOneGraph(paths: readonly string[], flags: RunnerFlags): Promise<GraphSource> {
  const { graphs, simulations, warnings } = await readResources(paths, pickReading(flags));
  if (graphs.length !== 1 || simulations.length > 0) {
    throw inputError(
      `node services run on one graph, but ${formatCount(graphs.length, 'graph')} and ${formatCount(simulations.length, 'Simulation')} were given: pass one file with only the graph of their NEIGHBORS, such as an edge list, or add --deployment node-services if gossip configure wrote their variables`,
    );
  }
  printRead(summarizeReadGraphs(graphs));
  warnings.forEach(notice);
  if (graphs[0].valueList !== null)
    notice(
      "the graph's valueList is not used: a node service starts with its NODE_VALUE, or a random value",
    );
  return graphs[0];
}

async function runAndPrint(
  simulation: NodeSimulation,
  connect: (signal: AbortSignal) => Promise<readonly SimulationNode[]>,
  flags: Pick<RunnerFlags, 'format' | 'stop' | 'retries'> & {
    readonly results: string;
    readonly maxRounds?: number;
  },
): Promise<number> {
  const { executions, repetitions, folder } = simulation;
  const { results, format, maxRounds = null } = flags;
  return watchRuns(
    executions.length * repetitions,
    results,
    async ({ signal, notice, step, end }) => {
      const storage = await openStorageToWrite(results, process.env, { notice, signal });
      const nodes = await connect(signal);
      let rows: RunRow[];
      try {
        const options = {
          storage,
          maxRounds,
          retries: flags.retries ?? DEFAULT_RETRIES,
          timestamp: timestamp(new Date()),
          signal,
          notice,
          onRun: () => step(),
        };
        rows = await runOnNodes(simulation, nodes, options);
        if (flags.stop) (await stopNodes(nodes)).forEach(notice);
      } finally {
        closeAll(nodes);
      }
      end();
      if (format === 'csv')
        process.stdout.write(
          forReader(runsCsv(rows.map(tidyRow), undefined, undefined, guardedField)),
        );
      else if (format === 'json') console.log(JSON.stringify(rows, null, 2));
      else for (const line of formatExecutions(simulation, rows)) console.log(visibleLine(line));
      console.error(`Results: ${storage.describe()}/${folder}`);
      if (!simulation.visualize) return;
      const runs = rows.map(({ execution, run, num_rounds }) => ({
        place: { ...locateExecution(simulation, execution), run },
        graph: simulation.source.graph,
        rounds: num_rounds!,
      }));
      printPictures(storage, runs);
    },
    () => '. Without a manifest, they cannot be resumed: the same command starts over.',
  );
}

/** Yields one line per execution, with graph, algorithm, parameters and mean number of rounds. */
function* formatExecutions(
  { source, algorithm, executions, repetitions, seed }: NodeSimulation,
  rows: readonly RunRow[],
): Generator<string> {
  const format = (rounds: number) => Number(rounds.toFixed(2));
  for (const [index, parameters] of executions.entries()) {
    const { runs, converged, meanRounds, interval, lowerBound } = summarize(
      rows.slice(index * repetitions, (index + 1) * repetitions),
    );
    const label = [source.name, algorithm, parametersText(parameters)].join(' ').trim();
    const rounds = meanRounds === null ? `at least ${format(lowerBound!)}` : format(meanRounds);
    const details = [
      interval &&
        !isZeroWidth(interval) &&
        `95 % CI ${format(interval.low)} to ${format(interval.high)}`,
      // Nodes that set their own start values keep them in all runs.
      `mean of ${formatCount(runs, 'run')} from one start`,
      converged < runs && `${runs - converged} not converged`,
      seed !== null && `seed ${seed}`,
    ];
    yield `${label}: ${rounds} ${rounds === 1 ? 'round' : 'rounds'} until all nodes agree (${details.filter(Boolean).join('; ')})`;
  }
}
