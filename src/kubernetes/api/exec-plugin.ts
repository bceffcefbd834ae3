// Runs exec credential plugins. The implementation in @kubernetes/client-node is not used, because it hides a plugin's
// prompts, does not pass KUBERNETES_EXEC_INFO to the plugin, and cannot stop a running plugin.
// The protocol: https://kubernetes.io/docs/reference/access-authn-authz/authentication/#client-go-credential-plugins

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { isatty } from 'node:tty';
import * as z from 'zod';
import { inputError } from '../../base/errors/index.ts';
import {
  catchSignals,
  exitCodeOfSignal,
  handleSignals,
  hasSignalHandler,
  type StopSignal,
} from '../../base/runtime/signals.ts';
import { redactUrl, visibleLine } from '../../base/text/index.ts';
import { createOutputTail } from '../../runner/processes/output-tail.ts';
import type { Environment, KubeContext } from './kube-config.ts';

/** A credential issued by an exec plugin or an auth-provider. */
export interface IssuedCredential {
  readonly token?: string;
  /** A client certificate and its key, as PEM. */
  readonly certificate?: { readonly cert: string; readonly key: string };
  /** The expiration time, in milliseconds since the Unix epoch. */
  readonly expires: number;
}

/** A plugin, and the cluster that it issues credentials for. */
interface ExecPlugin {
  readonly exec: NonNullable<KubeContext['user']['exec']>;
  readonly cluster: KubeContext['cluster'];
  /** The certificate authority of the cluster. */
  readonly ca?: Buffer;
  readonly environment: Environment;
}

/**
 * How long a plugin may run, in milliseconds. This must leave the user time to log in with a browser or a second
 * device.
 */
const LOGIN_TIMEOUT_MS = 600_000;
/** How long a plugin may take to exit after SIGTERM, in milliseconds. */
const KILL_GRACE_MS = 1000;
/** Maximum length of a plugin's output, in characters. */
const MAX_OUTPUT_LENGTH = 2 ** 20;
/** About how many characters are kept from the end of the plugin's standard error. */
const MAX_STDERR_LENGTH = 1000;
const GROUP = 'client.authentication.k8s.io';

const outputSchema = z.object({
  status: z.object({
    token: z.string().nullish(),
    clientCertificateData: z.string().nullish(),
    clientKeyData: z.string().nullish(),
    expirationTimestamp: z.string().nullish(),
  }),
});

/**
 * Runs a user's exec plugin once. The plugin's standard error is forwarded to the standard error of this process. The
 * plugin gets access to the terminal if its interactiveMode allows that. When the promise settles, the plugin has
 * always exited.
 *
 * @param timeoutMs how long the plugin may run, in milliseconds
 * @throws GossipError `input` if the plugin issues no credential. If the signal is aborted, throws the signal's reason
 */
export async function runPlugin(
  plugin: ExecPlugin,
  signal: AbortSignal,
  timeoutMs = LOGIN_TIMEOUT_MS,
): Promise<IssuedCredential> {
  signal.throwIfAborted();
  const { command, args, apiVersion = `${GROUP}/v1beta1`, installHint } = plugin.exec;
  const failed = (what: string, more = '') =>
    inputError(
      visibleLine(
        `the exec plugin ${command} ${what}, so Gossip cannot get credentials for ${redactUrl(plugin.cluster.server)}${more && `: ${more}`}`,
      ),
    );
  const mode =
    plugin.exec.interactiveMode ?? (apiVersion === `${GROUP}/v1` ? 'Never' : 'IfAvailable');
  const interactive = ['IfAvailable', 'Always'].includes(mode) && isatty(0);
  const spec = { cluster: clusterInfo(plugin), interactive };
  const env = {
    ...process.env,
    ...plugin.environment,
    ...Object.fromEntries(plugin.exec.env?.map(({ name, value = '' }) => [name, value]) ?? []),
    KUBERNETES_EXEC_INFO: JSON.stringify({ kind: 'ExecCredential', apiVersion, spec }),
  };
  let child: ChildProcess;
  try {
    // In interactive mode, let the plugin inherit standard error as well. Some plugins prompt only if their standard
    // error is a terminal.
    const stderr = interactive && isatty(2) ? 'inherit' : 'pipe';
    const stdin = interactive ? 'inherit' : 'ignore';
    child = spawn(command, args ?? [], { env, stdio: [stdin, 'pipe', stderr] });
    await once(child, 'spawn');
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code !== 'ENOENT') throw failed(`cannot be started (${code})`);
    const hint = installHint?.trim().replace(/\s+/g, ' ');
    throw failed('was not found', hint ?? 'install it, or correct exec.command in the kubeconfig');
  }

  const stopping = new AbortController();
  const timeoutError = failed(
    `did not finish within ${timeoutMs / 1000} s`,
    'log in, and try again',
  );
  const timer = setTimeout(() => stopping.abort(timeoutError), timeoutMs);
  let output = '';
  const stderrTail = createOutputTail(MAX_STDERR_LENGTH);
  child.stdout!.setEncoding('utf8').on('data', (text) => {
    output += text;
    if (output.length > MAX_OUTPUT_LENGTH)
      stopping.abort(failed(`printed more than ${MAX_OUTPUT_LENGTH} characters`));
  });
  child.stderr?.setEncoding('utf8').on('data', (text) => {
    process.stderr.write(text);
    stderrTail.write(Buffer.from(text));
  });
  await supervise(child, AbortSignal.any([signal, stopping.signal])).finally(() =>
    clearTimeout(timer),
  );
  if (child.exitCode !== 0) {
    const how = child.signalCode ?? `exit code ${child.exitCode}`;
    const lacks = mode === 'Always' && !interactive ? ' (it needs a terminal, but had none)' : '';
    throw failed(`failed with ${how}${lacks}`, stderrTail.text().trim().split('\n').at(-1));
  }
  const credential = parseCredential(output);
  if (credential !== null) return credential;
  throw failed(
    'did not print an ExecCredential containing either a token or a certificate and key',
  );
}

function clusterInfo({ exec, cluster, ca }: ExecPlugin): object | undefined {
  if (!exec.provideClusterInfo) return undefined;
  return {
    server: cluster.server,
    'tls-server-name': cluster['tls-server-name'],
    'insecure-skip-tls-verify': cluster['insecure-skip-tls-verify'] || undefined,
    'certificate-authority-data': ca?.toString('base64'),
    'proxy-url': cluster['proxy-url'],
    'disable-compression': cluster['disable-compression'] || undefined,
    config: cluster.extensions?.find(({ name }) => name === `${GROUP}/exec`)?.extension ?? null,
  };
}

/**
 * Waits for a child process to exit and close its output. If the signal is aborted, stops the child and then throws the
 * signal's reason. The child is also killed if this process exits.
 */
async function supervise(child: ChildProcess, signal: AbortSignal): Promise<void> {
  const closed = new Promise((resolve) => child.once('close', resolve));
  const done = Promise.all([once(child, 'exit'), once(child.stdout!, 'close')]);
  const kill = () => child.kill('SIGKILL');
  let timer: NodeJS.Timeout | undefined;
  const stop = () => {
    child.kill();
    child.stdout!.destroy();
    timer ??= setTimeout(kill, KILL_GRACE_MS);
  };
  // A signal that nothing else handles ends this process, but the child should get to stop first.
  const isHandled = hasSignalHandler();
  let fatal: StopSignal | undefined;
  const release = handleSignals((name) => {
    if (isHandled) return;
    fatal = name;
    stop();
  });
  catchSignals();
  process.on('exit', kill);
  signal.addEventListener('abort', stop);
  if (signal.aborted) stop();
  try {
    await done;
    // Wait only briefly for standard error to close, because a browser that the plugin opened may keep it open for
    // hours.
    await Promise.race([closed, sleep(100)]);
    (child.stderr as Socket | null)?.unref?.();
  } finally {
    clearTimeout(timer);
    signal.removeEventListener('abort', stop);
    process.off('exit', kill);
    release();
    if (fatal !== undefined) process.exit(exitCodeOfSignal(fatal));
  }
  signal.throwIfAborted();
}

/**
 * Parses a plugin's output, or returns null if it is invalid. Errors must never quote the output, because it contains
 * secrets.
 */
function parseCredential(output: string): IssuedCredential | null {
  try {
    const { status } = outputSchema.parse(JSON.parse(output));
    const { token, clientCertificateData: cert, clientKeyData: key, expirationTimestamp } = status;
    const certificate = cert && key ? { cert, key } : undefined;
    const expires = expirationTimestamp ? Date.parse(expirationTimestamp) || 0 : Infinity;
    return token || certificate ? { token: token || undefined, certificate, expires } : null;
  } catch {
    return null;
  }
}
