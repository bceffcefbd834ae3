import { isIP } from 'node:net';
import { type Command, InvalidArgumentError } from 'commander';
import { inputError, type Message, render } from '../../../base/errors/index.ts';
import { jsonLog } from '../../../base/log.ts';
import { isLoopback } from '../../../server/address.ts';
import { type Endpoint, usesTls } from '../../../server/endpoint.ts';
import type { ClientCredentials, Credentials, Renewable } from '../../../server/tls/credentials.ts';
import { spellFlag } from '../../../simulator/model/notation/to-flags.ts';

/** The TLS flags of a command, as commander parses them. */
export interface TlsFlags {
  readonly tlsCert?: string;
  readonly tlsKey?: string;
  readonly tlsCa?: string;
  readonly insecure?: boolean;
}

/**
 * Adds the options of TlsFlags.
 *
 * @param ca the description of --tls-ca
 */
export function tlsOptions(
  command: Command,
  ca = 'certificate authority (CA) to trust; the other end of a connection must present a certificate issued by this CA, or at an https:// URL by a public one',
): Command {
  return command
    .optionsGroup('Encryption:')
    .option('--tls-cert <file>', 'TLS certificate (to create one, run gossip certificates)')
    .option('--tls-key <file>', 'private key of the certificate')
    .option('--tls-ca <file>', ca)
    .option(
      '--insecure',
      'allow the authentication token to be sent over the network without encryption',
    );
}

/** Parses a list of names for a certificate, and adds them to those of the same flag before. */
export function parseCertificateNames(text: string, before: readonly string[] = []): string[] {
  const names = text.split(',').map((name) => name.trim());
  if (names.every((name) => /^(\*\.)?[\w-]+(\.[\w-]+)*$/.test(name) || isIP(name)))
    return [...before, ...names];
  throw new InvalidArgumentError(
    'It must be a list of host names or IP addresses, such as lab.example.org,10.0.0.7.',
  );
}

/**
 * Reads the credentials with which hosts and their callers authenticate each other.
 *
 * @returns undefined if no flag names a file
 * @throws GossipError `input` that names the missing flag or the invalid file
 */
export async function loadCredentials(flags: TlsFlags): Promise<Required<Credentials> | undefined> {
  const { tlsCert, tlsKey, tlsCa } = flags;
  if (tlsCert === undefined && tlsKey === undefined && tlsCa === undefined) return undefined;
  if (tlsCert === undefined || tlsKey === undefined || tlsCa === undefined) {
    throw inputError(
      '--tls-cert, --tls-key and --tls-ca must be given together: hosts and their callers both present certificates',
    );
  }
  // Imported lazily to keep startup fast, since hundreds of hosts may start at once.
  const { readCredentials } = await import('../../../server/tls/read-credentials.ts');
  return readCredentials({ tlsCert, tlsKey, tlsCa });
}

/** Reads the credentials of a caller, which needs only --tls-ca if its servers ask for no certificate. */
export async function loadClientCredentials(
  flags: TlsFlags,
): Promise<ClientCredentials | undefined> {
  const { tlsCert, tlsKey, tlsCa } = flags;
  if (tlsCa === undefined || (tlsCert ?? tlsKey) !== undefined) return loadCredentials(flags);
  const { readAuthority } = await import('../../../server/tls/read-credentials.ts');
  return { ca: await readAuthority(tlsCa) };
}

/** Makes the credentials of a server follow the files of its flags, and logs each renewal and a near expiry. */
export async function keepRenewed<C extends Partial<Credentials>>(
  credentials: C | undefined,
  flags: TlsFlags,
): Promise<Renewable<C> | undefined> {
  if (credentials === undefined) return undefined;
  const { renewFromFiles } = await import('../../../server/tls/renewal.ts');
  const { watchExpiry } = await import('../../../server/tls/expiry.ts');
  const log = (text: Message): void => jsonLog(render(text, spellFlag));
  const renewed = renewFromFiles(credentials, flags, log);
  if (credentials.cert !== undefined)
    watchExpiry(() => renewed.current!().cert!, flags.tlsCert!, log);
  return renewed;
}

/** An authentication token, and the network addresses that it is sent to or received on. */
interface TokenPath {
  readonly token: string;
  /** The environment variable with the token, for messages. */
  readonly variable?: string;
  readonly addresses: readonly Omit<Endpoint, 'port'>[];
  readonly credentials?: Partial<Credentials>;
}

/**
 * Rejects a token that would cross a network unencrypted. With --insecure it only prints a warning.
 *
 * @throws GossipError `input`
 */
export function guardToken(
  { token, variable = 'GOSSIP_TOKEN', addresses, credentials }: TokenPath,
  { insecure = false }: TlsFlags,
  warn: (text: Message) => void,
): void {
  const remote = addresses.find(
    (address) => !isLoopback(address.host) && !usesTls(address, credentials),
  );
  if (token === '' || remote === undefined) return;
  if (!insecure) {
    const fix =
      remote.url === undefined
        ? '--tls-cert, --tls-key and --tls-ca (to create the files for these flags, run "gossip certificates"; to call a node of gossip configure, give only its ca.pem as --tls-ca)'
        : 'https://';
    throw inputError(
      `${variable} would cross the network unencrypted (${remote.host}): use ${fix}, or allow unencrypted traffic with --insecure`,
    );
  }
  warn(
    `traffic at ${remote.host} is not encrypted: others on the network can read and use ${variable}`,
  );
}
