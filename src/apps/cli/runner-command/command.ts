import { setTimeout as sleep } from 'node:timers/promises';
import type { Command } from 'commander';
import { inputError } from '../../../base/errors/index.ts';
import { readSecret } from '../../../base/schema/secret.ts';
import { redactUrl } from '../../../base/text/index.ts';
import { onProcesses } from '../../../hosts/executor/on-processes.ts';
import { rejectNearMisses } from '../../../node/near-misses.ts';
import type { Identity } from '../../../server/caller.ts';
import { parseEndpoint } from '../../../server/endpoint.ts';
import type { SimulationPlan } from '../../../simulator/plan/index.ts';
import { createChoiceOption, integerFlag, listFlag } from '../flags/flags.ts';
import { runOptions } from '../flags/run-flags.ts';
import { guardToken, loadClientCredentials, tlsOptions } from '../flags/tls-flags.ts';
import { SIMULATION_FLAGS, SIMULATION_SECTIONS } from '../program/help/common-flags.ts';
import { DocumentedCommand } from '../program/help/documented-command.ts';
import {
  DEFAULT_RETRIES,
  MAX_RUNS_AT_ONCE,
  RETRIES_FLAG,
  RUNS_AT_ONCE_FLAG,
} from '../run/command.ts';
import { type ExecutorsResolver, runFromFlags } from '../run/run-planned.ts';
import { notice } from '../terminal/print.ts';
import type { RunnerFlags } from './flags.ts';

/** How long to wait before each retry of a live run, so that a failed host can restart, in milliseconds. */
const RESTART_DELAY_MS = 5000;
/** The only flags that can be combined with --assignment. All other settings come from the assignment file. */
const WITH_ASSIGNMENT = [
  'assignment',
  'strategies',
  'protocols',
  'jobs',
  'port',
  'tlsCert',
  'tlsKey',
  'tlsCa',
  'insecure',
];

/**
 * Creates the command `gossip runner`, which runs simulations on hosts or node services that are already running. They
 * are given by --hosts, or by the --assignment file that the Kubernetes operator provides. Without either flag, it
 * reads a list of node services from the environment variables of the original Python implementation.
 */
export function runnerCommand(done: (code: number) => void): Command {
  const command = new DocumentedCommand('runner')
    .summary('run simulations on running hosts or node services')
    .description(
      'run simulations on hosts or node services that were started with gossip host or gossip node\n\nNode services have their own algorithm and start values, so with them the command takes one graph file, and only the settings --repetitions, --seed, --max-rounds and --name. For nodes with the variables of gossip configure, add --deployment node-services.\n\nWithout --hosts, this command acts as the runner of the original Python implementation. Environment variables (SIMULATION, NODES, ADJ_LIST …) then define the simulation and its nodes.',
    )
    .argument('[path...]', 'files and folders, as for gossip run')
    .examples('gossip runner graph.txt --hosts localhost:50051,localhost:50061')
    .shortHelp({
      flags: {
        ...SIMULATION_FLAGS,
        '--hosts': 'addresses of running hosts or node services',
        '--stop': 'stop the hosts afterward',
      },
      sections: SIMULATION_SECTIONS,
    });
  runOptions(command)
    .optionsGroup('Hosts:')
    .option(
      '--hosts <host:port,…>',
      'addresses or URLs of running hosts or node services; if they require a token, set GOSSIP_TOKEN',
      listFlag,
    )
    .option(
      '--nodes-per-host <n>',
      'number of nodes per host; if this results in more hosts than --hosts has addresses, an address serves several hosts (default: nodes are divided evenly among the addresses)',
      integerFlag(1, 2 ** 32),
    )
    .addOption(
      createChoiceOption(
        '--deployment <how>',
        'plan the simulation as gossip run does, check that the node services at --hosts match it, and store it with a manifest',
        ['node-services'],
      ),
    )
    .option(...RUNS_AT_ONCE_FLAG, integerFlag(1, MAX_RUNS_AT_ONCE))
    .option(...RETRIES_FLAG, integerFlag(0, 100))
    .option('--stop', 'stop the hosts after a successful simulation')
    .optionsGroup('Without --hosts:')
    .option(
      '--assignment <file>',
      'run the work described in this file; the Kubernetes operator sets this flag in the runner pods that it starts',
    )
    .option(
      '--port <n>',
      'port to use if an entry of the NODES environment variable does not specify one (default: 50051); with --assignment, the port on which to serve /progress, /metrics and /healthz (default: 8080)',
      integerFlag(1, 65535),
    );
  return tlsOptions(command).action(async (paths: string[], flags: RunnerFlags) =>
    done(await dispatch(paths, flags, command)),
  );
}

/** The clients of node services are slow to load, and runners of hosts do not need them. */
const loadOnNodes = () => import('./on-nodes.ts');

async function dispatch(paths: string[], flags: RunnerFlags, command: Command): Promise<number> {
  if (flags.assignment !== undefined) return onAssignment(flags.assignment, paths, flags, command);
  if (flags.hosts !== undefined) return onHosts(paths, flags);
  return (await loadOnNodes()).runFromEnvironment(paths, flags);
}

async function onAssignment(
  file: string,
  paths: string[],
  flags: RunnerFlags,
  command: Command,
): Promise<number> {
  const given = command.options.filter(
    (option) =>
      command.getOptionValueSource(option.attributeName()) === 'cli' &&
      !WITH_ASSIGNMENT.includes(option.attributeName()),
  );
  const [wrong] = [...paths, ...given.map(({ long }) => long)];
  if (wrong !== undefined) {
    throw inputError(
      `${wrong} cannot be combined with --assignment, which defines the whole simulation`,
    );
  }
  // Imported lazily, since only runners in a cluster need these modules.
  const { runAssignmentInPod } = await import('./run-assignment-in-pod.ts');
  return runAssignmentInPod(file, flags);
}

async function onHosts(paths: readonly string[], flags: RunnerFlags): Promise<number> {
  const { hosts = [], nodesPerHost, runsAtOnce = null, retries = DEFAULT_RETRIES } = flags;
  const twice = hosts.find((host, index) => hosts.indexOf(host) < index);
  if (twice !== undefined)
    throw inputError(`--hosts: ${redactUrl(twice)} is given twice: list each host once`);
  if (flags.port !== undefined)
    throw inputError(
      '--port cannot be combined with --hosts: give the port in each address instead, as host:port',
    );
  rejectNearMisses(process.env, ['GOSSIP_TOKEN']);
  const token = readSecret('GOSSIP_TOKEN', process.env.GOSSIP_TOKEN);
  const identity: Identity = { token, credentials: await loadClientCredentials(flags) };
  guardToken({ ...identity, addresses: hosts.map(parseEndpoint) }, flags, notice);
  if (flags.deployment !== undefined)
    return (await loadOnNodes()).runPlanOnNodeServices(paths, flags, identity);
  const { openHosts, stopHosts } = await import('../../../hosts/executor/addresses.ts');
  // Check that all hosts respond before anything is measured or written.
  try {
    await (await openHosts(hosts, identity)).kill();
  } catch (hostError) {
    return (await loadOnNodes()).runOnNodeServices(paths, flags, identity, hostError);
  }
  const resolveExecutors: ExecutorsResolver = (requests, notice) => {
    const plans = requests.map(({ plan }) => plan);
    const isLive = plans.some(({ spec }) => spec.live);
    let opened = 0;
    return onProcesses({
      // For live runs, default to one node per host. This default spreads even the smallest graph over all addresses in
      // --hosts. It also works for larger graphs, because an address can serve several hosts.
      nodesPerHost: nodesPerHost ?? (isLive ? 1 : Math.ceil(maxNodeCount(plans) / hosts.length)),
      processes: hosts.length,
      runsAtOnce,
      retries,
      notice,
      runsAhead: flags.stop === true,
      async start(count, signal) {
        if (isLive && count === opened) await sleep(RESTART_DELAY_MS, undefined, { signal });
        opened = count;
        return openHosts(hosts.slice(0, count), identity, signal);
      },
    });
  };
  const code = await runFromFlags(paths, flags, resolveExecutors);
  if (code !== 0 || !flags.stop) return code;
  for (const problem of await stopHosts(hosts, identity)) notice(problem);
  return code;
}

function maxNodeCount(plans: readonly SimulationPlan[]): number {
  return Math.max(
    ...plans.flatMap(({ graphs }) => graphs.map(({ source }) => source.graph.nodeCount)),
  );
}
