import type { ClientRequest, IncomingMessage } from 'node:http';
import { Writable } from 'node:stream';
import type { V1Status } from '@kubernetes/client-node';
import { GossipError } from '../../base/errors/index.ts';
import { createOutputTail } from '../../runner/processes/output-tail.ts';
import type { ApiAccess, ApiConnection } from './connection.ts';
import { createConnectionError } from './kubernetes-error.ts';
import { readResponseError } from './request.ts';

/** A container of a pod. */
interface Container {
  readonly namespace: string;
  readonly pod: string;
  readonly container: string;
}

/** How long a command may go without producing output, in milliseconds. */
const IDLE_TIMEOUT_MS = 300_000;
/** How long the server may take to accept the WebSocket, in milliseconds. */
const HANDSHAKE_TIMEOUT_MS = 30_000;
/** About how many characters are kept from the end of the command's standard error. */
const MAX_STDERR_LENGTH = 4000;

/**
 * Runs a command in a container, like `kubectl exec`. Writes the command's output to `stdout`, and closes that stream
 * at the end. Resolves if the exit code is 0. If the signal is aborted, throws the signal's reason.
 *
 * @throws GossipError if the command fails or the connection is lost. If the command fails, the message includes its
 * standard error
 */
export async function execute(
  connection: ApiConnection,
  { namespace, pod, container }: Container,
  command: readonly string[],
  stdout: Writable,
  signal: AbortSignal,
): Promise<void> {
  signal.throwIfAborted();
  const { Exec, KubeConfig } = await import('@kubernetes/client-node');
  const { promise: ended, resolve, reject } = Promise.withResolvers<V1Status>();
  // The promise is awaited below. Until then, a rejection must not count as unhandled.
  ended.catch(() => {});
  const stderrTail = createOutputTail(MAX_STDERR_LENGTH);
  const stderr = new Writable({
    write(chunk, _, done) {
      stderrTail.write(chunk);
      done();
    },
  });
  const written = new Promise<void>((done, fail) => {
    stdout.once('finish', done);
    stdout.once('error', fail);
  });
  written.catch(reject);
  const { server, proxy } = connection;
  const task = `run a command in the pod "${pod}" in the namespace ${namespace}`;
  const subject = { task, verb: 'get and create', resource: 'pods/exec', server, proxy };

  function open(access: ApiAccess) {
    const refused = Promise.withResolvers<never>();
    // @kubernetes/client-node is used only to multiplex the command's streams over a WebSocket. The library gets its
    // WebSocket options from `applyToHTTPSOptions`, so override that method to supply our credentials.
    const kubeConfig = new KubeConfig();
    kubeConfig.loadFromClusterAndUser(
      { name: 'cluster', server: connection.url, skipTLSVerify: false },
      { name: 'user' },
    );
    kubeConfig.applyToHTTPSOptions = async (options) => {
      Object.assign(options, access, {
        handshakeTimeout: HANDSHAKE_TIMEOUT_MS,
        finishRequest(request: ClientRequest, socket: NodeJS.EventEmitter) {
          socket.once('unexpected-response', (_, response: IncomingMessage) =>
            readResponseError(response, subject).then(refused.reject, refused.reject),
          );
          refused.promise.catch(() => request.destroy());
          request.end();
        },
      });
    };
    const abort = () => refused.reject(signal.reason);
    signal.addEventListener('abort', abort);
    const opened = new Exec(kubeConfig)
      .exec(namespace, pod, container, [...command], stdout, stderr, null, false, resolve)
      .catch((event) => Promise.reject(createConnectionError(subject, event.error ?? event)));
    return Promise.race([opened, refused.promise]).finally(() =>
      signal.removeEventListener('abort', abort),
    );
  }

  const socket = await connection.withAccess(open, signal).catch((error) => {
    stdout.destroy();
    signal.throwIfAborted();
    throw error;
  });
  const lost = (why: string) =>
    reject(
      new GossipError(
        'failed',
        `the connection to the pod "${pod}" in the namespace ${namespace} ${why}`,
      ),
    );
  const silence = setTimeout(
    () => lost(`was idle for ${IDLE_TIMEOUT_MS / 1000} s`),
    IDLE_TIMEOUT_MS,
  );
  const abort = () => reject(signal.reason);
  signal.addEventListener('abort', abort);
  if (signal.aborted) abort();
  socket.on('message', () => {
    silence.refresh();
    // Applies backpressure if `stdout` is slower than the connection.
    if (!stdout.writableNeedDrain || socket.isPaused) return;
    socket.pause();
    stdout.once('drain', () => socket.resume());
  });
  socket.on('error', (error: Error) => lost(`broke: ${error.message}`));
  socket.on('close', () => lost('ended before the command did'));
  try {
    const status = await ended;
    if (status.status !== 'Success')
      throw failed(command, stderrTail.text().trim() || status.message || '');
    await written;
  } finally {
    signal.removeEventListener('abort', abort);
    clearTimeout(silence);
    socket.terminate();
    stdout.destroy();
  }
}

function failed(command: readonly string[], output: string): GossipError {
  // The output is shown to users, so control characters must not reach their terminal.
  // biome-ignore lint/suspicious/noControlCharactersInRegex: control characters are exactly what is being removed.
  const sanitized = output.replace(/[\x00-\x1f\x7f-\x9f]+/g, ' ');
  return new GossipError('failed', `${command.join(' ')}, in the cluster: ${sanitized}`);
}
