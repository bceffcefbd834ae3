import { availableParallelism } from 'node:os';
import type { Command } from 'commander';
import { inputError, type Message } from '../../../base/errors/index.ts';
import { onProcesses } from '../../../hosts/executor/on-processes.ts';
import type { ProcessSettings } from '../../../hosts/executor/process-executor.ts';
import { MAX_UNPACKED_NODES } from '../../../simulator/estimate/packing.ts';
import { MAX_LIVE_HOSTS } from '../../../simulator/model/time/settings.ts';
import type { SimulationPlan, SimulationRequest } from '../../../simulator/plan/index.ts';
import { validateRequestedNodes } from '../../../simulator/plan/node-services.ts';
import { checkOptions } from '../flags/check-flags.ts';
import { type CodeFlags, codeArguments, codeFolders } from '../flags/code-folders.ts';
import { createChoiceOption, integerFlag } from '../flags/flags.ts';
import {
  checkKubernetesFlags,
  deploymentOptions,
  type KubernetesFlags,
  kubernetesOptions,
} from '../flags/on-kubernetes-flags.ts';
import type { RunFlags } from '../flags/run-flags.ts';
import { runOptions } from '../flags/run-flags.ts';
import { SIMULATION_FLAGS, SIMULATION_SECTIONS } from '../program/help/common-flags.ts';
import { DocumentedCommand } from '../program/help/documented-command.ts';
import { TOPICS } from '../program/help/topics.ts';
import { findNodeDeployment, onLocalNodeServices } from './on-node-services.ts';
import { planFromFlags } from './plan-from-flags.ts';
import { type CommandExecutors, runFromFlags } from './run-planned.ts';

/** The flags of `gossip run` that select where nodes run, as commander parses them. */
export interface WhereFlags extends KubernetesFlags, CodeFlags {
  readonly on: 'memory' | 'processes' | 'kubernetes';
  readonly processes?: number;
  readonly runsAtOnce?: number;
  readonly retries?: number;
}

/** How many times to retry a run that failed on hosts or node services. */
export const DEFAULT_RETRIES = 2;
/** Maximum number of concurrent runs that a host accepts. */
export const MAX_RUNS_AT_ONCE = 64;

/** Flags shared by all commands that run simulations on host processes. */
export const RUNS_AT_ONCE_FLAG = [
  '--runs-at-once <n>',
  'number of concurrent runs (default: chosen for speed)',
] as const;
export const RETRIES_FLAG = [
  '--retries <n>',
  `how many times to retry a failed run (default: ${DEFAULT_RETRIES})`,
] as const;

/**
 * Creates the command `gossip run [PATH…]`, which runs the Simulation resources in the given files. If the files
 * contain only graphs, the flags define one simulation, which is run on all those graphs.
 */
export function runCommand(done: (code: number) => void): Command {
  const command = new DocumentedCommand('run')
    .description('simulate and compare protocols or strategies')
    .argument(
      '[path...]',
      'files and folders with graphs (see --input-format) or with Graph and Simulation resources (YAML)',
    )
    .examples(
      '# Which strategy spreads a rumor fastest on this graph?',
      'gossip run graph.txt --start source --algorithm all',
      '# How does message loss slow down a broadcast?',
      'gossip run --nodes 200 --protocol gossipsub --loss 0,0.05,0.1',
      '# How soon is a crash detected?',
      'gossip run --nodes 200 --protocol swim --crash 1@10s',
      '# Do real processes match the simulation?',
      'gossip run --nodes 50 --protocol flood --items 3 --live --on processes',
    )
    .shortHelp({
      flags: {
        ...SIMULATION_FLAGS,
        '--explain': 'also explain the columns and methods',
        '--on': 'memory, processes or kubernetes',
      },
      sections: SIMULATION_SECTIONS,
    });
  checkOptions(runOptions(command))
    .option(
      '--trace <file>',
      'in a timed simulation, write a log of all messages of the first run to this file, as JSON Lines',
    )
    .option(
      '--trace-all',
      'add faults, publications, deliveries, beliefs and messages that never left their sender to the file of --trace; --check implies this',
    )
    .option(
      '--log <file>',
      'in a timed simulation, write what the nodes of the first run print to stderr or pass to node.log to this file, with the virtual time and the node',
    )
    .option(
      '--only <run>',
      'simulate only this run of a timed simulation, and store no results; --trace and --log then describe this run. Give its number, or run=3,execution=2,graph=NAME',
    )
    .option(
      '--overlay <file>',
      "with the protocol hyparview, write the final overlay of the first run (the graph of each node's peers) to this file (.yaml, .adjlist, .txt)",
    );
  return whereOptions(command).action(async (paths: string[], flags: RunFlags & WhereFlags) => {
    checkKubernetesFlags(flags, (flag) => command.getOptionValueSource(flag) === 'cli');
    if (flags.deployment === 'node-services') validateRequestedNodes(flags.nodes);
    if (flags.on === 'kubernetes') {
      const flag = (['trace', 'log', 'only', 'overlay', 'check'] as const).find(
        (name) => flags[name] !== undefined,
      );
      // Skip this error if --live is set. The planner then reports a more helpful error, which says where live runs
      // store their traces.
      if (flag !== undefined && (!flags.live || flag === 'check')) {
        throw inputError(
          `--${flag} requires --on memory: with the same --seed, runs in memory are identical to runs in the cluster`,
        );
      }
      const { runOnKubernetes } = await import('./on-kubernetes.ts');
      return done(await runOnKubernetes(await planFromFlags(paths, flags), flags));
    }
    done(
      await runFromFlags(paths, flags, (requests, notice) =>
        resolveExecutors(requests, flags, notice, !flags.resume),
      ),
    );
  });
}

/** Adds the options of WhereFlags. */
export function whereOptions(command: Command): Command {
  command
    .optionsGroup(TOPICS.deployment)
    .addOption(
      createChoiceOption('--on <where>', 'where nodes run', [
        'memory',
        'processes',
        'kubernetes',
      ]).default('memory'),
    )
    .option(
      '--nodes-per-host <n>',
      `with --on processes or --on kubernetes, the number of nodes per host; with --deployment node-services, per process or pod (default: 1, except that live runs share a limited number of processes, as do local node services above ${MAX_UNPACKED_NODES} nodes or if they do not fit)`,
      integerFlag(1, 2 ** 32),
    )
    .option(
      '--processes <p>',
      'with --on processes, the number of processes to spread the hosts over (default: one process per host; with --live and without --nodes-per-host, one process per CPU core, but at least 2)',
      integerFlag(1, 1024),
    )
    .option(...RUNS_AT_ONCE_FLAG, integerFlag(1, MAX_RUNS_AT_ONCE))
    .option(...RETRIES_FLAG, integerFlag(0, 100));
  return kubernetesOptions(deploymentOptions(command));
}

/**
 * Returns the hosts or node services that run simulations on this machine, or null to run them in memory.
 *
 * @param checksStored whether node services repeat a run of each simulation that is stored already
 */
export function resolveExecutors(
  requests: readonly SimulationRequest[],
  flags: WhereFlags & Pick<RunFlags, 'live'>,
  notice: (text: Message) => void,
  checksStored = false,
): CommandExecutors | null {
  const deployment = findNodeDeployment(requests, flags);
  if (deployment !== null)
    return onLocalNodeServices(
      deployment,
      { retries: flags.retries ?? DEFAULT_RETRIES, notice },
      checksStored,
      codeFolders(flags),
    );
  const settings = resolveProcessSettings(
    requests.map(({ plan }) => plan),
    flags,
    notice,
  );
  return settings && onProcesses(settings);
}

/**
 * Returns the settings for host processes, or null if the simulation runs in memory.
 *
 * @throws GossipError `input` if the simulation is to run in memory, but a flag or a live plan requires hosts
 */
export function resolveProcessSettings(
  plans: readonly SimulationPlan[],
  flags: WhereFlags & Pick<RunFlags, 'live'>,
  notice: (text: Message) => void,
): ProcessSettings | null {
  const { on, nodesPerHost, processes, runsAtOnce, retries } = flags;
  const live = plans.find(({ spec }) => spec.live);
  if (on === 'memory') {
    if (live !== undefined) {
      throw inputError(
        `${live.name} is live, so its nodes need hosts: use --on processes or --on kubernetes, or ${flags.live === undefined ? 'add --live false' : 'remove --live'} to simulate it in memory`,
      );
    }
    const given = [nodesPerHost, processes, runsAtOnce, retries];
    if (given.every((flag) => flag === undefined)) return null;
    throw inputError(
      nodesPerHost === undefined
        ? '--processes, --runs-at-once and --retries require --on processes'
        : '--nodes-per-host requires --on processes or --on kubernetes, or --deployment node-services',
    );
  }
  // For live runs, default to one process per core, because timers fire late if a process has to wait for a core. Use
  // at least two processes, because otherwise no message would travel between processes.
  const perCore = Math.min(MAX_LIVE_HOSTS, Math.max(2, availableParallelism()));
  return {
    nodesPerHost: nodesPerHost ?? 1,
    processes: processes ?? (live !== undefined && nodesPerHost === undefined ? perCore : null),
    runsAtOnce: runsAtOnce ?? null,
    retries: retries ?? DEFAULT_RETRIES,
    hostArguments: codeArguments(flags),
    notice,
  };
}
