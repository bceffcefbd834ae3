import { type Command, InvalidArgumentError } from 'commander';
import { inputError } from '../../base/errors/index.ts';
import { VERSION } from '../../base/runtime/index.ts';
import { serveHost } from '../../cluster/host/server/serve-host.ts';
import { jsonLog } from '../../cluster/http/index.ts';
import { isLoopback } from '../../cluster/transport/address.ts';
import type { NodeCode } from '../../model/setup.ts';
import {
  type CodeFlags,
  codeArguments,
  codeFolders,
  PROGRAMS_FLAG,
  PROTOCOLS_FLAG,
  STRATEGIES_FLAG,
} from './flags/code-folders.ts';
import { integerFlag } from './flags/flags.ts';
import { guardToken, loadCredentials, type TlsFlags, tlsOptions } from './flags/tls-flags.ts';
import { DocumentedCommand } from './help/command.ts';
import { exitCodeOf, onSignals } from './terminal/interruption.ts';

const HOST_PORT = 50051;
const HOST_PEER_PORT = 50052;
/** Maximum time for a graceful shutdown, in milliseconds. */
const STOP_DEADLINE_MS = 1500;

interface NodeFlags extends TlsFlags, CodeFlags {
  readonly withParent?: boolean;
  /** False if --no-token is given. */
  readonly token: boolean;
  readonly port?: number;
  readonly peerPort?: number;
  readonly host?: string;
  readonly allowOrigin?: string[];
}

/**
 * Creates the command `gossip node`. It normally starts a host that a runner configures. Depending on the environment,
 * it instead starts a single node that is compatible with the original Python implementation.
 */
export function nodeCommand(done: (code: number) => void): Command {
  const port = integerFlag(0, 65535);
  const command = new DocumentedCommand('node')
    .summary('start a host process for a runner to use')
    .description(
      'start a host, which is a process that runs some of the nodes of a simulation; a runner assigns nodes to the host (see gossip runner --hosts)\n\nIf the environment variables of the original Python implementation are set (HOSTNAME, NEIGHBORS, ALGORITHM …), this command instead starts the single node that these variables describe. That node listens for the runner on GRPC_PORT (default: 50051), on all addresses. It listens for exchanges with other nodes on PEER_PORT (default: 90), on the address of HOSTNAME.',
    )
    .option(
      '--port <n>',
      `port that the runner connects to; it accepts the protocols gRPC, gRPC-web and Connect (default: ${HOST_PORT})`,
      port,
    )
    .option(
      '--peer-port <n>',
      `port for exchanges between nodes (default: ${HOST_PEER_PORT})`,
      port,
    )
    .option('--host <address>', 'address to listen on (default: 127.0.0.1)')
    .option(
      '--allow-origin <origin...>',
      'allow browser requests from these origins',
      parseOriginFlag,
    )
    .option(...STRATEGIES_FLAG)
    .option(...PROTOCOLS_FLAG)
    .option(...PROGRAMS_FLAG)
    .option('--no-token', 'allow anyone who can reach this host to control it')
    .option(
      '--with-parent',
      'run as a child process: print the ports when ready, and exit when standard input closes',
    )
    .examples('gossip node', 'gossip node --port 50061 --peer-port 50062');
  return tlsOptions(command).action(async (flags: NodeFlags) => done(await serve(flags)));
}

async function serve(flags: NodeFlags): Promise<number> {
  const { signal, stop } = onSignals();
  const interrupted = Promise.withResolvers<number>();
  signal.addEventListener('abort', () => interrupted.resolve(exitCodeOf(signal)));
  let code: number;
  try {
    const node = isPublishedNode() ? await publishedNode(flags) : await host(flags);
    code = await Promise.race([node.stopped.then(() => 0), interrupted.promise]);
    // Shutdown has begun. Stop listening to standard input, so that the process does not exit with code 1 if the parent
    // closes that stream now.
    if (flags.withParent) process.stdin.removeAllListeners();
    await node.stop(STOP_DEADLINE_MS);
  } finally {
    stop();
  }
  // Exit explicitly: standard input stays open as long as the parent runs, and would keep this process alive.
  if (flags.withParent) process.exit(code);
  return code;
}

/**
 * Returns whether the environment configures a node as in the original Python implementation. Otherwise, this process
 * is a host that a runner configures.
 */
function isPublishedNode(): boolean {
  return process.env.ALGORITHM !== undefined || process.env.NEIGHBORS !== undefined;
}

async function publishedNode({ allowOrigin: allowOrigins, ...flags }: NodeFlags) {
  if (flags.tlsCert ?? flags.tlsKey ?? flags.tlsCa) {
    throw inputError(
      'ALGORITHM or NEIGHBORS is set, so this process acts as a node of the original Python implementation, which does not support TLS: remove --tls-cert, --tls-key and --tls-ca',
    );
  }
  const [flag] = codeArguments(flags);
  if (flag !== undefined) {
    throw inputError(
      `ALGORITHM or NEIGHBORS is set, so this process acts as a node of the original Python implementation, which does not support ${flag}: to load custom strategies, set STRATEGY_DIR instead`,
    );
  }
  const { readNodeEnvironment, serveNode } = await import('../../cluster/node-service/index.ts');
  return serveNode(readNodeEnvironment(process.env), { ...flags, allowOrigins, log: jsonLog });
}

async function host(flags: NodeFlags) {
  const { port, peerPort, host = '127.0.0.1', allowOrigin = [], withParent } = flags;
  const token = process.env.GOSSIP_TOKEN ?? '';
  const credentials = await loadCredentials(flags);
  if (token === '' && credentials === undefined && !isLoopback(host) && flags.token) {
    throw inputError(
      `everyone who can reach ${host} could control this host: require authentication with GOSSIP_TOKEN or with TLS (--tls-cert, --tls-key and --tls-ca), or allow open access with --no-token`,
    );
  }
  guardToken({ token, addresses: [{ host }], credentials }, flags, jsonLog);
  const served = await serveHost({
    port: port ?? HOST_PORT,
    peerPort: peerPort ?? HOST_PEER_PORT,
    host,
    token,
    credentials,
    code: await openNodeCode(flags),
    version: VERSION.gossip,
    allowOrigins: allowOrigin,
    log: jsonLog,
  });
  if (withParent) {
    // The parent can wait for this line to learn that the host is ready. This process exits when its parent does.
    console.log(JSON.stringify({ port: served.port, peerAddress: served.peerAddress }));
    exitWithParent();
  }
  return served;
}

/**
 * Opens the custom strategies and protocols that a runner may ask this host to use. If no custom code is configured,
 * returns undefined and skips a slow import, so that hosts start fast.
 */
async function openNodeCode(flags: CodeFlags): Promise<NodeCode | undefined> {
  const folders = codeFolders(flags);
  if (folders.strategies.length + folders.protocols.length === 0 && !folders.programs)
    return undefined;
  const { openCode } = await import('../../simulation/plugins/index.ts');
  return openCode(folders);
}

function exitWithParent(): void {
  const leave = () => process.exit(1);
  process.stdin.on('end', leave).on('error', leave).on('close', leave).resume();
}

function parseOriginFlag(text: string, before: string[] = []): string[] {
  const origin = URL.canParse(text) ? new URL(text).origin : null;
  if (origin !== text) {
    throw new InvalidArgumentError('It must be an origin, such as http://localhost:8080.');
  }
  return [...before, text];
}
