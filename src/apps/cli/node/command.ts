import { type Command, InvalidArgumentError, Option } from 'commander';
import { inputError, render } from '../../../base/errors/index.ts';
import { jsonLog } from '../../../base/log.ts';
import { VERSION } from '../../../base/runtime/index.ts';
import { catchSignals } from '../../../base/runtime/signals.ts';
import { readSecret } from '../../../base/schema/secret.ts';
import { SAVE_DEADLINE } from '../../../member/saved/saver.ts';
import type { ServedNodes, ServeOptions } from '../../../node/index.ts';
import { isLoopback, isOrigin, removeBrackets } from '../../../server/address.ts';
import { spellFlag } from '../../../simulator/model/notation/to-flags.ts';
import type { NodeCode } from '../../../simulator/model/setup.ts';
import {
  type CodeFlags,
  codeFolders,
  PROGRAMS_FLAG,
  PROTOCOLS_FLAG,
  STRATEGIES_FLAG,
} from '../flags/code-folders.ts';
import { integerFlag } from '../flags/flags.ts';
import { spellInPod } from '../flags/pod-spelling.ts';
import {
  guardToken,
  keepRenewed,
  loadCredentials,
  type TlsFlags,
  tlsOptions,
} from '../flags/tls-flags.ts';
import { DocumentedCommand } from '../program/help/documented-command.ts';
import { exitCodeOf, onSignals } from '../terminal/interruption.ts';
import { adaptHeap } from './heap.ts';

const HOST_DEFAULTS = { port: 50051, peerPort: 50052, host: '127.0.0.1' };
const NODE_DEFAULTS = {
  port: 'GRPC_PORT',
  peerPort: 'PEER_PORT',
  host: 'loopback if all neighbors or seeds have a loopback address and a port, otherwise all addresses',
};
/** Maximum time for a graceful shutdown, in milliseconds. */
const STOP_DEADLINE_MS = 1500;
/** The same for a node with a period, which may need several round trips to hand its entries over. */
const HAND_OVER_DEADLINE_MS = 5000;
/** The flags that set an option of a node service in place of its variable. */
const NODE_FLAGS = [
  { flag: '--port', key: 'port', option: 'port', variable: 'GRPC_PORT' },
  { flag: '--peer-port', key: 'peerPort', option: 'peerPort', variable: 'PEER_PORT' },
  { flag: '--host', key: 'host', option: 'peerHost', variable: 'PEER_HOST' },
  { flag: '--allow-origin', key: 'allowOrigin', option: 'allowOrigins', variable: 'ALLOW_ORIGINS' },
] as const;

interface NodeFlags extends TlsFlags, CodeFlags {
  readonly largeHeap?: boolean;
  readonly withParent?: boolean;
  /** False if --no-token is given. */
  readonly token: boolean;
  readonly port?: number;
  readonly peerPort?: number;
  readonly host?: string;
  readonly allowOrigin?: string[];
  readonly variables?: string;
}

/** A running host or node service. */
interface Server {
  readonly port: number;
  readonly peerAddress?: string;
  readonly nodes?: ServedNodes['nodes'];
  readonly stopped: Promise<unknown>;
  stop(deadline: number): Promise<void>;
}

/** Creates the command `gossip host`. */
export function hostCommand(done: (code: number) => void): Command {
  const command = new DocumentedCommand('host')
    .summary('start a host for a runner to use')
    .description(
      'start a host\n\nA host is a process that runs the nodes that a runner assigns to it (see gossip runner --hosts). It does not serve gossip.Gossip; for that, start a node service with gossip node.',
    )
    .examples('gossip host', 'gossip host --port 50061 --peer-port 50062')
    .option(...STRATEGIES_FLAG)
    .option(...PROTOCOLS_FLAG)
    .option(...PROGRAMS_FLAG)
    .option(
      '--no-token',
      'start without GOSSIP_TOKEN or TLS, so that anyone can control this host',
    );
  return serverOptions(command, HOST_DEFAULTS).action(async (flags: NodeFlags) =>
    done(await serve(host, flags)),
  );
}

/** Creates the command `gossip node`. */
function nodeCommand(done: (code: number) => void): Command {
  const command = new DocumentedCommand('node')
    .summary('start a node service')
    .description(
      'start a node service\n\nA node service is a single node. Environment variables such as HOSTNAME, NEIGHBORS, GRPC_PORT and PEER_PORT configure it, and gossip configure writes them for a graph. With JOIN in place of NEIGHBORS, the node joins a cluster and shares entries with its members. For all variables and examples with two nodes, see the end of --help, or gossip help node-service. To start a host, use gossip host.',
    )
    .option(
      '--variables <file>',
      "read the node's variables from this file instead of the environment, which only adds its tokens, PEER_INSECURE, PEER_FRAMING, STRATEGY_DIR, ALLOW_ORIGINS, GOSSIP_PATH_PREFIX, GOSSIP_PERIOD, STATE_FILE and ZONE; a pod gives the URL of its runner",
    )
    // bin/gossip.js reads it, before this code is loaded.
    .addOption(new Option('--large-heap', 'prefer speed to a small heap').hideHelp())
    .examples('gossip node --variables nodes/node-0.env');
  return serverOptions(command, NODE_DEFAULTS).action(async (flags: NodeFlags) =>
    done(await serve(nodeService, flags)),
  );
}

/** Loads what the help of `gossip node` needs, which would slow down the start of hosts, and returns that command. */
export async function loadNodeCommand(): Promise<typeof nodeCommand> {
  const { formatNodeHelp } = await import('./help.ts');
  return (done) =>
    nodeCommand(done).addHelpText('after', ({ command }) =>
      command.args.includes('-h') ? '' : `\n${formatNodeHelp(command)}`,
    );
}

function serverOptions(
  command: Command,
  defaults: Record<'port' | 'peerPort' | 'host', string | number>,
): Command {
  const port = integerFlag(0, 65535);
  command
    .option(
      '--port <n>',
      `port that the runner connects to; it accepts the protocols gRPC, gRPC-web and Connect (default: ${defaults.port})`,
      port,
    )
    .option(
      '--peer-port <n>',
      `port for exchanges between nodes (default: ${defaults.peerPort})`,
      port,
    )
    .option('--host <address>', `address to listen on (default: ${defaults.host})`, removeBrackets)
    .option(
      '--allow-origin <origin...>',
      'allow browser requests from these origins',
      parseOriginFlag,
    )
    .option(
      '--with-parent',
      'run as a child process: print the ports when ready, and exit when standard input closes',
    );
  return tlsOptions(command);
}

async function serve(
  start: (flags: NodeFlags, signal: AbortSignal) => Promise<Server>,
  flags: NodeFlags,
): Promise<number> {
  const { signal, extend, stop } = onSignals({ catchesLater: true });
  const interrupted = Promise.withResolvers<number>();
  signal.addEventListener('abort', () => interrupted.resolve(exitCodeOf(signal)));
  let code: number;
  try {
    const node = await start(flags, signal);
    catchSignals();
    const members = node.nodes?.filter(({ controller }) => controller.inspectClock) ?? [];
    const hasClock = members.length > 0;
    if (hasClock && !flags.largeHeap) adaptHeap(members);
    // The last save follows the hand-over.
    if (hasClock) extend(HAND_OVER_DEADLINE_MS + SAVE_DEADLINE);
    if (flags.withParent) {
      // The parent can wait for this line to learn that the process is ready.
      console.log(JSON.stringify({ port: node.port, peerAddress: node.peerAddress }));
      exitWithParent();
    }
    code = await Promise.race([node.stopped.then(() => 0), interrupted.promise]);
    // Shutdown has begun. Stop listening to standard input, so that the process does not exit with code 1 if the parent
    // closes that stream now.
    if (flags.withParent) process.stdin.removeAllListeners();
    await node.stop(hasClock ? HAND_OVER_DEADLINE_MS : STOP_DEADLINE_MS);
  } catch (error) {
    if (!signal.aborted) throw error;
    code = exitCodeOf(signal);
  } finally {
    stop();
  }
  // Exit explicitly: standard input stays open as long as the parent runs, and would keep this process alive.
  if (flags.withParent) process.exit(code);
  return code;
}

async function nodeService(flags: NodeFlags, signal: AbortSignal): Promise<Server> {
  const { readServeOptions, serveNodes } = await import('../../../node/index.ts');
  const { readServerCredentials } = await import('../../../server/tls/read-credentials.ts');
  const credentials = await keepRenewed(await readServerCredentials(flags), flags);
  const given = NODE_FLAGS.filter(({ key }) => flags[key] !== undefined);
  const ignored = given.map(({ variable }) => variable);
  const overrides = Object.fromEntries(given.map(({ key, option }) => [option, flags[key]]));

  function toOptions(variables: NodeJS.ProcessEnv): ServeOptions {
    const all = flags.insecure ? { ...variables, PEER_INSECURE: 'True' } : variables;
    const options = readServeOptions(all, ignored);
    const nameOption = (name: string): string => {
      const row = NODE_FLAGS.find(({ option }) => option === name);
      return row ? `${row.variable} or ${row.flag}` : options.nameOption!(name);
    };
    return { ...options, ...overrides, nameOption };
  }

  function start(nodes: readonly NodeJS.ProcessEnv[]): Promise<ServedNodes> {
    const all = nodes.map(toOptions);
    // A custom strategy may never return.
    if (!all.some(({ strategyDirectory }) => strategyDirectory)) catchSignals();
    return serveNodes(all, flags.host, credentials, signal);
  }

  if (flags.variables === undefined) return start([process.env]);
  if (flags.withParent && flags.variables === '-')
    return (await import('./follow-parent.ts')).followParent(start);
  const { readVariables } = await import('./variables.ts');
  return start(await readVariables(flags.variables, flags, signal, credentials));
}

async function host(flags: NodeFlags): Promise<Server> {
  catchSignals();
  const { port, peerPort, host, allowOrigin = [] } = { ...HOST_DEFAULTS, ...flags };
  const token = readSecret('GOSSIP_TOKEN', process.env.GOSSIP_TOKEN);
  const credentials = await keepRenewed(await loadCredentials(flags), flags);
  if (token === '' && credentials === undefined && !isLoopback(host) && flags.token) {
    throw inputError(
      `everyone who can reach ${host} could control this host: require authentication with GOSSIP_TOKEN or with TLS (--tls-cert, --tls-key and --tls-ca), or allow open access with --no-token`,
    );
  }
  guardToken({ token, addresses: [{ host }], credentials }, flags, (text) =>
    jsonLog(render(text, spellFlag)),
  );
  const { serveHost } = await import('../../../hosts/server/serve-host.ts');
  return serveHost({
    port,
    peerPort,
    host,
    token,
    credentials,
    code: await openNodeCode(flags),
    version: VERSION.gossip,
    allowOrigins: allowOrigin,
    log: jsonLog,
    // Kubernetes sets this variable in the pods of a Simulation.
    spell: process.env.JOB_COMPLETION_INDEX === undefined ? spellFlag : spellInPod,
  });
}

/**
 * Opens the custom strategies and protocols that a runner may ask this host to use. If no custom code is configured,
 * returns undefined and skips a slow import, so that hosts start fast.
 */
async function openNodeCode(flags: CodeFlags): Promise<NodeCode | undefined> {
  const folders = codeFolders(flags);
  if (folders.strategies.length + folders.protocols.length === 0 && !folders.programs)
    return undefined;
  const { openCode } = await import('../../../simulator/plugins/index.ts');
  return openCode(folders);
}

function exitWithParent(): void {
  const leave = () => process.exit(1);
  process.stdin.on('end', leave).on('error', leave).on('close', leave).resume();
}

function parseOriginFlag(text: string, before: string[] = []): string[] {
  if (!isOrigin(text)) {
    throw new InvalidArgumentError('It must be an origin, such as http://localhost:8080.');
  }
  return [...before, text];
}
