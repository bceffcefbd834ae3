// Reads kubeconfig files. The reader in @kubernetes/client-node is not used, because it drops some fields, and because
// it fails if several files define entries with the same name.
import { existsSync, readFileSync, statSync } from 'node:fs';
import { isIPv6 } from 'node:net';
import { homedir } from 'node:os';
import { basename, delimiter, dirname, join, resolve } from 'node:path';
import { LineCounter, parseAllDocuments } from 'yaml';
import * as z from 'zod';
import { GossipError, inputError } from '../../base/errors/index.ts';
import { decodeText, quoted, visibleLine } from '../../base/text/index.ts';

export type Environment = Readonly<Record<string, string | undefined>>;

/** The folder with the token, the certificate authority and the namespace of a pod's service account. */
const SERVICE_ACCOUNT = '/var/run/secrets/kubernetes.io/serviceaccount';
/** Maximum size of a kubeconfig, in bytes. */
const MAX_FILE_BYTES = 2 ** 22;
const KUBECONFIG_HINT = 'set KUBECONFIG to the kubeconfig file of a cluster';

const scalar = z.union([z.string(), z.number(), z.boolean()], 'must be text').transform(String);
const list = <T extends z.ZodType>(item: T) => z.array(item, 'must be a list').nullish();
const mapping = <T extends z.ZodRawShape>(shape: T) => z.object(shape, 'must be a mapping');
/** An optional string. As in kubectl, an empty string counts as absent. */
const text = scalar.nullish().transform((value) => value || undefined);
/** A boolean. kubectl reads YAML 1.1, in which `y`, `yes` and `on` also mean true. */
const flag = text.transform((value) => /^(true|y|yes|on)$/i.test(value ?? ''));

/** A path, resolved against the folder of the kubeconfig file that contains it. */
const pathIn = (folder: string) => text.transform((path) => path && resolve(folder, path));

const contextSchema = () => mapping({ cluster: text, user: text, namespace: text });

const clusterSchema = (folder: string) =>
  mapping({
    server: text,
    'certificate-authority': pathIn(folder),
    'certificate-authority-data': text,
    'insecure-skip-tls-verify': flag,
    'tls-server-name': text,
    'proxy-url': text,
    'disable-compression': flag,
    extensions: list(mapping({ name: text, extension: z.unknown().optional() })),
  });

const userSchema = (folder: string) =>
  mapping({
    token: text,
    tokenFile: pathIn(folder),
    // `token-file` is the name that @kubernetes/client-node uses for `tokenFile`. Unlike `tokenFile`, it is relative to
    // the working directory.
    'token-file': text,
    username: text,
    password: text,
    'client-certificate': pathIn(folder),
    'client-certificate-data': text,
    'client-key': pathIn(folder),
    'client-key-data': text,
    as: text,
    'as-uid': text,
    'as-groups': list(scalar),
    'as-user-extra': z.record(z.string(), list(scalar), 'must be a mapping').nullish(),
    'auth-provider': mapping({ name: text, config: z.unknown().optional() }).nullish(),
    exec: mapping({
      command: scalar.transform((command) => resolveCommand(folder, command)),
      args: list(scalar),
      env: list(mapping({ name: scalar, value: text })),
      apiVersion: text,
      installHint: text,
      interactiveMode: text,
      provideClusterInfo: flag,
    }).nullish(),
  });

/** The entries of one context of a kubeconfig, with absolute paths. */
export interface KubeContext {
  /** `server` is a valid URL without a trailing slash. */
  readonly cluster: Partial<z.output<ReturnType<typeof clusterSchema>>> & { server: string };
  readonly user: Partial<z.output<ReturnType<typeof userSchema>>>;
  readonly namespace: string;
}

interface ConfigFile {
  readonly path: string;
  /** Null for an empty file. */
  readonly content: Readonly<Record<string, unknown>> | null;
}

/**
 * Loads a context from the files in KUBECONFIG, from ~/.kube/config, or from this pod's service account.
 *
 * Several files are merged as in kubectl. The first file that sets current-context determines the current context. If
 * several entries have the same name, the first entry is used and the later entries are ignored entirely.
 *
 * @param context the context to use. Defaults to the current-context of the files
 * @param account the folder of a pod's service account
 * @throws GossipError `input` if no cluster is configured, or its configuration is invalid
 */
export function loadKubeConfig(
  environment: Environment,
  context?: string,
  account = SERVICE_ACCOUNT,
): KubeContext {
  const { paths, source } = findConfigPaths(environment);
  if (paths.length === 0) return loadInClusterContext(environment, account);
  const files = paths.map((path) => ({ path, content: read(path, source) }));
  const configError = (why: string) => inputError(`the kubeconfig (${source}) ${why}`);
  if (files.every(({ content }) => content === null))
    throw configError(`is empty: ${paths.join(', ')}; ${KUBECONFIG_HINT}`);

  const current = files.map(({ content }) => text.safeParse(content?.['current-context']).data);
  const name = context ?? current.find(Boolean);
  if (name === undefined)
    throw configError(
      'has no current-context; to choose a context, run kubectl config use-context',
    );
  const chosen = find(files, 'context', name, contextSchema);
  if (chosen === null) {
    const names = new Set(listEntries(files, 'context').map(({ name }) => visibleLine(name)));
    const others = names.size > 0 ? `only ${[...names].join(', ')}` : 'nor any other';
    const why = context === undefined ? 'which its current-context names' : others;
    throw configError(`has no context ${inQuotes(name)}, ${why}`);
  }
  const clusterName = inQuotes(chosen.cluster ?? '');
  const cluster = find(files, 'cluster', chosen.cluster, clusterSchema);
  if (cluster === null)
    throw configError(
      `has no cluster ${clusterName}, although the context ${inQuotes(name)} refers to that cluster`,
    );
  const server = cluster.server?.replace(/\/+$/, '') ?? '';
  if (!/^https?:\/\//.test(server) || !URL.canParse(server))
    throw configError(
      `uses the cluster ${clusterName}, which has no valid address; set the cluster's "server" field to a URL such as https://host:port`,
    );
  const user: KubeContext['user'] = find(files, 'user', chosen.user, userSchema) ?? {};
  const extras = Object.keys(user['as-user-extra'] ?? {});
  if (!user.as && (user['as-uid'] || user['as-groups']?.length || extras.length > 0))
    throw configError(
      `sets "as-uid", "as-groups" or "as-user-extra" for the user ${inQuotes(chosen.user!)}, but names no user to impersonate; add the field "as"`,
    );
  return { cluster: { ...cluster, server }, user, namespace: chosen.namespace ?? 'default' };
}

/**
 * Quotes a name without truncating it, because the names that cloud providers generate are long and differ only at the
 * end.
 */
const inQuotes = (name: string) => `"${visibleLine(name)}"`;

/**
 * Returns the kubeconfig files to read: the files listed in KUBECONFIG, or ~/.kube/config if KUBECONFIG is not set.
 * Like kubectl, it skips missing files in KUBECONFIG as long as at least one of the files exists.
 */
function findConfigPaths(environment: Environment): { paths: string[]; source: string } {
  const source = 'KUBECONFIG';
  const named = (environment.KUBECONFIG ?? '').split(delimiter).filter((file) => file !== '');
  if (named.length > 0) {
    const existing = named.filter((file) => existsSync(file));
    if (existing.length > 0) return { paths: existing, source };
    throw inputError(
      `${source} names ${named.join(', ')}, ${named.length === 1 ? 'which does not exist' : 'none of which exists'}; ${KUBECONFIG_HINT}`,
    );
  }
  const defaultPath = join(environment.HOME || homedir(), '.kube', 'config');
  return { paths: existsSync(defaultPath) ? [defaultPath] : [], source: '~/.kube/config' };
}

function loadInClusterContext(environment: Environment, account: string): KubeContext {
  const { KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: port = '443' } = environment;
  const tokenFile = join(account, 'token');
  if (!host || !existsSync(tokenFile))
    throw inputError(
      `no cluster is configured: KUBECONFIG is not set, there is no ~/.kube/config, and this process does not run in a pod; ${KUBECONFIG_HINT}`,
    );
  const scheme = ['80', '8080', '8001'].includes(port) ? 'http' : 'https';
  const server = `${scheme}://${isIPv6(host) ? `[${host}]` : host}:${port}`;
  const namespace = join(account, 'namespace');
  return {
    cluster: { server, 'certificate-authority': join(account, 'ca.crt') },
    user: { tokenFile },
    namespace: (existsSync(namespace) && readFileSync(namespace, 'utf8').trim()) || 'default',
  };
}

/** Reads the first YAML document of a file. */
function read(path: string, source: string): ConfigFile['content'] {
  const configError = (why: string): GossipError =>
    inputError(`cannot read the kubeconfig ${path} (${source}): ${why}; ${KUBECONFIG_HINT}`);
  try {
    if (statSync(path).size > MAX_FILE_BYTES)
      throw configError(`it has more than ${MAX_FILE_BYTES} bytes`);
    const lineCounter = new LineCounter();
    const options = { lineCounter, merge: true, uniqueKeys: false, logLevel: 'error' } as const;
    // The parser does not take a CR alone for a line end.
    const text = decodeText(path, readFileSync(path)).replace(/\r\n?/g, '\n');
    const [document] = parseAllDocuments(text, options);
    const [error] = document?.errors ?? [];
    if (error === undefined) return document?.toJS({ maxAliasCount: 10_000 }) ?? null;
    // Report only the error code. The parser's message quotes the file, which may contain a private key.
    const problem = error.code.toLowerCase().replaceAll('_', ' ');
    throw configError(`line ${lineCounter.linePos(error.pos[0]).line}: invalid YAML (${problem})`);
  } catch (error) {
    if (error instanceof GossipError) throw error;
    throw configError((error as { code?: string }).code ?? 'it is not a kubeconfig');
  }
}

type EntryKind = 'cluster' | 'user' | 'context';

function listEntries(files: readonly ConfigFile[], kind: EntryKind) {
  return files.flatMap(({ path, content }) => {
    const entries = content?.[`${kind}s`];
    return (Array.isArray(entries) ? entries : [])
      .filter((entry) => scalar.safeParse(entry?.name).success)
      .map((entry) => ({ path, name: String(entry.name), fields: entry[kind] ?? {} }));
  });
}

/**
 * Returns the first entry with the given name. Only that entry is validated, so that one broken entry does not prevent
 * the use of the others.
 */
function find<T>(
  files: readonly ConfigFile[],
  kind: EntryKind,
  name: string | undefined,
  schemaIn: (folder: string) => z.ZodType<T>,
): T | null {
  const entry = listEntries(files, kind).find((entry) => entry.name === name);
  if (entry === undefined) return null;
  const result = schemaIn(dirname(entry.path)).safeParse(entry.fields);
  if (result.success) return result.data;
  const [{ path, message }] = result.error.issues;
  throw inputError(
    `in the kubeconfig ${entry.path}, ${quoted(path.join('.') || kind)} of the ${kind} ${inQuotes(entry.name)} ${message}`,
  );
}

/**
 * Resolves a command that contains a slash against the kubeconfig's folder. Falls back to the working directory if the
 * command exists only there.
 */
function resolveCommand(folder: string, command: string): string {
  if (basename(command) === command) return command;
  const beside = resolve(folder, command);
  return existsSync(beside) || !existsSync(command) ? beside : resolve(command);
}
