import { readFileSync } from 'node:fs';
import { isIP, isIPv6 } from 'node:net';
import * as z from 'zod';
import { inputError } from '../base/errors/index.ts';
import { isName, rejectText, required } from '../base/schema/index.ts';
import { readSecret } from '../base/schema/secret.ts';
import { codeOf } from './storage.ts';

type Environment = Readonly<Record<string, string | undefined>>;

/** The address of an S3 server and the credentials of its user. */
export interface MinioSettings {
  readonly host: string;
  readonly port: number;
  readonly useSsl: boolean;
  /** Whether the bucket name is part of the host name (virtual-hosted style) instead of the URL path (path style). */
  readonly isVirtual: boolean;
  readonly user: string;
  readonly password: string;
  /** The session token of temporary credentials; null for permanent credentials. */
  readonly token: string | null;
  /** The region for the first request; null to ask the server. */
  readonly region: string | null;
  /** Trusted certificate authorities in PEM format; null to use Node's defaults. */
  readonly authorities: string | null;
  /** The name of the environment variable that each setting is read from, for messages. */
  readonly variables: Readonly<Record<keyof typeof VARIABLES, string>>;
}

/** The global host of Amazon S3. It is replaced by the host of the bucket's region. */
export const AMAZON = 's3.amazonaws.com';
/** Matches a valid region name. The name becomes part of signatures and of Amazon's host names. */
export const REGION = /^[\w-]{1,64}$/;

/** The environment variables for each setting: Gossip's variable first, then those of the AWS tools. */
const VARIABLES = {
  endpoint: ['MINIO_ENDPOINT', 'AWS_ENDPOINT_URL_S3', 'AWS_ENDPOINT_URL'],
  user: ['MINIO_USER', 'AWS_ACCESS_KEY_ID'],
  password: ['MINIO_PASSWORD', 'AWS_SECRET_ACCESS_KEY'],
  token: ['MINIO_SESSION_TOKEN', 'AWS_SESSION_TOKEN'],
  useSsl: ['MINIO_USE_SSL'],
  style: ['MINIO_ADDRESSING_STYLE'],
  region: ['MINIO_REGION', 'AWS_REGION', 'AWS_DEFAULT_REGION'],
  authorities: ['MINIO_CA', 'AWS_CA_BUNDLE'],
} as const;

/** The variables that another machine or a container can take over. AWS_CA_BUNDLE is not one, because it names a file. */
export const PORTABLE_VARIABLES: readonly string[] = Object.values(VARIABLES)
  .flat()
  .filter((name) => name !== 'AWS_CA_BUNDLE');

/** Returns a schema for a string that matches a pattern. It yields null if the variable is missing or empty. */
function optional(pattern: RegExp, what: string) {
  return z
    .string()
    .optional()
    .transform((text, context) =>
      !text ? null : pattern.test(text) ? text : rejectText(context, text, what),
    );
}

const schema = z.object({
  endpoint: required(
    'the address of an S3 server, such as minio:9000 or https://minio.example.org',
  ).refine((text) => text === text.trim(), 'has a space or a line break around it: remove that'),
  user: required('the name of a user (access key)'),
  password: required('the password of the user (secret key)'),
  // A blank token means that the credentials are permanent.
  token: z.string().trim().optional(),
  useSsl: optional(/^(true|false)$/i, 'true or false'),
  style: optional(/^(auto|path|virtual)$/, 'auto, path or virtual'),
  region: optional(REGION, 'the name of a region, such as us-east-1'),
  authorities: optional(
    /^-----BEGIN CERTIFICATE-----$/m,
    'PEM text, not a file name: -----BEGIN CERTIFICATE----- …',
  ),
});

/**
 * Reads the S3 settings from the environment variables that docs/operate/storage.md lists. The AWS_* variables are used
 * only if the credentials also come from AWS_* variables. The reason is that a shell often has AWS_* variables set for
 * a different server, whose token or region would break requests to this server.
 *
 * @param what the name of whatever needs the variables; error messages start with it
 * @throws GossipError `input` that names each missing or invalid variable
 */
export function minioSettings(environment: Environment, what: string): MinioSettings {
  const settingsError = (...lines: readonly string[]) =>
    inputError(`${what}: ${lines.join('\n        ')}`, { reason: 'StorageSettings' });
  const hasMinio = Boolean(environment.MINIO_USER || environment.MINIO_PASSWORD);
  const hasAws =
    !hasMinio && Boolean(environment.AWS_ACCESS_KEY_ID || environment.AWS_SECRET_ACCESS_KEY);
  const variables = chooseVariables(environment, hasAws);
  const texts = Object.fromEntries(
    Object.entries(variables).map(([setting, name]) => [setting, environment[name]]),
  );
  if (hasAws) texts.endpoint ||= AMAZON;
  // MINIO_CA holds PEM text, but AWS_CA_BUNDLE names a file, which is read below.
  const result = schema.safeParse({ ...texts, authorities: environment.MINIO_CA });
  if (!result.success) {
    throw settingsError(
      ...result.error.issues.map(
        ({ path, message }) => `${variables[path[0] as keyof typeof variables]} ${message}`,
      ),
      ...(hasMinio || hasAws
        ? []
        : [
            'Or set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY; AWS profiles and IAM roles are not supported',
          ]),
    );
  }
  const { endpoint, user, password, token, style, region, authorities } = result.data;
  const [start = '', scheme] = /^(https?):\/\//i.exec(endpoint) ?? [];
  const isHttps = scheme?.toLowerCase() === 'https' || !environment[variables.endpoint];
  const useSsl = result.data.useSsl === null ? isHttps : /true/i.test(result.data.useSsl);
  if (scheme !== undefined && useSsl !== isHttps) {
    throw settingsError(
      `${variables.endpoint} begins with ${start}, but MINIO_USE_SSL is ${useSsl}: remove the prefix, or unset MINIO_USE_SSL`,
    );
  }
  const address = parseAddress(endpoint.slice(start.length));
  if (address === null) {
    throw settingsError(
      `${variables.endpoint} must be host:port, http://host:port or https://host:port, without a path`,
    );
  }
  const { host } = address;
  if (style === 'virtual' && isIP(host) !== 0) {
    throw settingsError(
      `MINIO_ADDRESSING_STYLE is "virtual", which prepends the bucket name to the host name, but ${variables.endpoint} has an IP address: use the server's host name instead`,
    );
  }
  function bundle(file: string | undefined): string | null {
    try {
      return useSsl && file ? readFileSync(file, 'utf8') : null;
    } catch (error) {
      throw settingsError(
        `AWS_CA_BUNDLE cannot be read (${codeOf(error)}): it must name a PEM file`,
      );
    }
  }
  function reject(problem: string): never {
    throw settingsError(problem);
  }
  return {
    host,
    port: address.port ?? (useSsl ? 443 : 80),
    useSsl,
    isVirtual: style === 'virtual' || (style !== 'path' && host === AMAZON),
    user: readSecret(variables.user, user, 'sent', reject),
    password: readSecret(variables.password, password, 'signing', reject),
    token: readSecret(variables.token, token, 'sent', reject) || null,
    region,
    authorities: authorities ?? bundle(texts.authorities),
    variables,
  };
}

/**
 * Chooses the environment variable to read for each setting. With AWS credentials, it chooses the first of the
 * setting's variables that is set. If none is set, it chooses the variable that an error message should ask for.
 * Without AWS credentials, it always chooses the MINIO_* variable.
 */
function chooseVariables(environment: Environment, hasAws: boolean): MinioSettings['variables'] {
  const chosen = Object.entries(VARIABLES).map(([setting, names]) => [
    setting,
    hasAws ? (names.find((name) => environment[name]) ?? names[1] ?? names[0]) : names[0],
  ]);
  return Object.fromEntries(chosen);
}

/** Parses host, host:port or [IPv6 address]:port. */
function parseAddress(text: string): { host: string; port: number | null } | null {
  const [, name, address, digits] =
    /^(?:([^:/[\]]+)|\[([^[\]/]+)\])(?::(\d{1,5}))?\/?$/.exec(text) ?? [];
  const port = digits === undefined ? null : Number(digits);
  if (port !== null && (port < 1 || port > 65535)) return null;
  if (name !== undefined) return isName(name) ? { host: name, port } : null;
  return isIPv6(address ?? '') ? { host: address, port } : null;
}
