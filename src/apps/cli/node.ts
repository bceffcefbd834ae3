import { type Command, InvalidArgumentError } from 'commander';
import { inputError, render } from '../../base/errors/index.ts';
import { VERSION } from '../../base/runtime/index.ts';
import { serveHost } from '../../cluster/host/server/serve-host.ts';
import { jsonLog } from '../../cluster/http/index.ts';
import { isLoopback, isOrigin } from '../../cluster/transport/address.ts';
import type { NodeCode } from '../../model/setup.ts';
import { spellFlag } from '../../simulation/requests/to-flags.ts';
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
import { spellInPod } from './runner/spelling.ts';
import { exitCodeOf, onSignals } from './terminal/interruption.ts';

const HOST_PORT = 50051;
const HOST_PEER_PORT = 50052;
/** Maximum time for a graceful shutdown, in milliseconds. */
const STOP_DEADLINE_MS = 1500;
/** The flags that override options of a node service. */
const NODE_FLAGS: Readonly<Record<string, string>> = {
  port: '--port',
  peerPort: '--peer-port',
  peerHost: '--host',
};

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
 * it instead starts a node service.
 */
export function nodeCommand(done: (code: number) => void): Command {
  const port = integerFlag(0, 65535);
  const command = new DocumentedCommand('node')
    .summary('start a node service, or a host for a runner to use')
    .description(
      'start a node service or a host\n\nIf the environment variable NEIGHBORS or ALGORITHM is set, this command starts a node service: a single node, with the name HOSTNAME and the ports GRPC_PORT and PEER_PORT (see docs/guides/node-service.md). Otherwise it starts a host, which is a process that runs the nodes that a runner assigns to it (see gossip runner --hosts). The defaults below are those of a host.',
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
    const node = isNodeService() ? await nodeService(flags) : await host(flags);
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

/** Returns whether the environment describes a node service. Otherwise, this process is a host that a runner configures. */
function isNodeService(): boolean {
  return process.env.ALGORITHM !== undefined || process.env.NEIGHBORS !== undefined;
}

async function nodeService(flags: NodeFlags) {
  const cause = 'ALGORITHM or NEIGHBORS is set, so this process is a node service';
  if (flags.tlsCert ?? flags.tlsKey ?? flags.tlsCa)
    throw inputError(
      `${cause}, which does not support TLS: remove --tls-cert, --tls-key and --tls-ca`,
    );
  const [flag] = codeArguments(flags);
  if (flag !== undefined) {
    throw inputError(
      `${cause}, which does not support ${flag}: to load custom strategies, set STRATEGY_DIR instead`,
    );
  }
  const { readNodeOptions, serveNode } = await import('../../cluster/node-service/index.ts');
  const options = readNodeOptions(process.env);
  return serveNode(
    {
      ...options,
      port: flags.port ?? options.port,
      peerPort: flags.peerPort ?? options.peerPort,
      peerHost: flags.host ?? options.peerHost,
      allowOrigins: flags.allowOrigin ?? options.allowOrigins,
      nameOption: (option) =>
        [options.nameOption!(option), NODE_FLAGS[option] ?? []].flat().join(' or '),
    },
    flags.host,
  );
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
  guardToken({ token, addresses: [{ host }], credentials }, flags, (text) =>
    jsonLog(render(text, spellFlag)),
  );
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
    // Kubernetes sets this variable in the pods of a Simulation.
    spell: process.env.JOB_COMPLETION_INDEX === undefined ? spellFlag : spellInPod,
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
  if (!isOrigin(text)) {
    throw new InvalidArgumentError('It must be an origin, such as http://localhost:8080.');
  }
  return [...before, text];
}
