import { Command } from 'commander';
import { GossipError, inputError } from '../../base/errors/index.ts';
import { connectKubernetes, openCluster } from '../../cluster/kubernetes/api/index.ts';
import { parseRawSimulation, SIMULATION } from '../../cluster/kubernetes/operator/index.ts';
import { formatExamples } from './flags/examples.ts';
import { CONTEXT_FLAG } from './flags/on-kubernetes-flags.ts';
import { followLogs, type Looked } from './logs/follow.ts';
import { explainMissingLogs } from './logs/missing.ts';
import { findPods } from './logs/pods.ts';
import { createLogReader } from './logs/read.ts';
import { createPrinter, notice } from './terminal/print.ts';

interface LogsFlags {
  readonly namespace?: string;
  readonly context?: string;
  readonly follow?: boolean;
  readonly hosts?: boolean;
}

/** Creates `gossip logs NAME`, which prints the logs of a Simulation's pods in a cluster. */
export function logsCommand(done: (code: number) => void): Command {
  return new Command('logs')
    .summary('print the logs of a Simulation in a cluster')
    .description(
      'print the logs of a Simulation in a cluster\n\nPrints the logs of its runners or workers in the order of the graphs, including those of failed pods.',
    )
    .argument('<name>', 'name of the Simulation')
    .option('--follow', 'keep printing new lines until the Simulation finishes')
    .option('--hosts', 'print the logs of its hosts, which exist only while it runs')
    .option('--namespace <name>', "namespace of the Simulation (default: the context's namespace)")
    .option(...CONTEXT_FLAG)
    .addHelpText('after', formatExamples('gossip logs karate --namespace gossip --follow'))
    .action(async (name: string, flags: LogsFlags) => done(await printLogs(name, flags)));
}

/** Prints the logs and returns the exit code, which is 1 if a log could not be read. */
async function printLogs(name: string, flags: LogsFlags): Promise<number> {
  const { hosts = false, follow = false } = flags;
  const connection = await connectKubernetes(process.env, flags.context);
  const cluster = openCluster(connection, { fieldManager: 'gossip-logs' });
  const namespace = flags.namespace ?? cluster.namespace;
  const look = async (): Promise<Looked> => {
    const found = await cluster.get(SIMULATION, { name, namespace });
    if (found === null)
      throw inputError(`there is no Simulation ${name} in the namespace ${namespace}`);
    const simulation = parseRawSimulation(found);
    return { simulation, pods: await findPods(cluster, simulation, hosts) };
  };
  const printer = createPrinter();
  const reader = createLogReader(cluster, printer);
  try {
    const last = follow ? await followLogs(look, reader, printer.gone) : await look();
    const { simulation, pods } = last;
    if (!follow) for (const pod of pods) await reader.read(pod, { isAlone: pods.length === 1 });
    const missing = explainMissingLogs(simulation, pods, hosts);
    if (missing !== null && !reader.hasPrinted()) throw new GossipError('failed', missing);
    if (missing !== null) notice(missing);
    return reader.hasFailed() ? 1 : 0;
  } finally {
    printer.close();
    cluster.close();
  }
}
