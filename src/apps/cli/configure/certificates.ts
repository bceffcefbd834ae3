/** The certificates of nodes with a period. Their authority is kept, so that clients need nothing new after a renewal. */
import { createPrivateKey, type X509Certificate } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { isIP } from 'node:net';
import { join } from 'node:path';
import { inputError } from '../../../base/errors/index.ts';
import {
  type CertifiedKey,
  createAuthority,
  issueCertificate,
} from '../../../server/tls/make-certificates.ts';
import { countDaysLeft, DAY_MS, parseCertificates } from '../../../server/tls/pem.ts';
import type { Mark } from '../output/marks.ts';
import type { OutputFile } from '../output/write-outputs.ts';
import { locateBeside } from './tokens.ts';

/** The flags that decide on certificates. */
export interface CertificateFlags {
  /** False if --no-tls is given. */
  readonly tls?: boolean;
  readonly serverName?: readonly string[];
}

/** The paths of a certificate and its key. */
export interface CertificatePaths {
  readonly cert: string;
  readonly key: string;
}

/** macOS refuses a server's certificate that lasts longer than 825 days, even from a private authority. */
const CERTIFICATE_DAYS = 820;
/** A certificate with more days left is kept, so that a new site does not change the files of all others. */
const RENEWAL_DAYS = 365;
const AUTHORITY_DAYS = 30 * 365;
/** The names under which clients call on the node's machine, or through a tunnel such as `kubectl port-forward`. */
const LOOPBACK_NAMES = ['localhost', '127.0.0.1', '::1'];
const PEM: Mark = { noun: 'a PEM file', patterns: [/^-----BEGIN /] };

/** Returns the folder for the certificates of the file of --output. If the output is no file, it is NAME.tls. */
export function locateCertificates(output: string | undefined, name: string): string {
  return locateBeside(output, 'tls') ?? `${name}.tls`;
}

/** Returns the paths of a certificate and its key in a folder. */
export function locateCertificate(folder: string, name: string): CertificatePaths {
  return { cert: join(folder, `${name}.pem`), key: join(folder, `${name}.key`) };
}

/** Returns the paths of the authority in a folder. */
export function locateAuthority(folder: string): CertificatePaths {
  return locateCertificate(folder, 'ca');
}

/**
 * Returns the files to write, so that a folder has an authority and a lasting certificate for each server.
 *
 * @param servers the host names of each server, by the name of its files
 * @throws GossipError `input` if the folder's authority is incomplete or damaged
 */
export async function createCertificateFiles(
  folder: string,
  servers: Readonly<Record<string, readonly string[]>>,
  { serverName = [] }: CertificateFlags,
): Promise<OutputFile[]> {
  const authorityPaths = locateAuthority(folder);
  const kept = readAuthority(authorityPaths);
  const authority = kept ?? (await createAuthority(inDays(AUTHORITY_DAYS)));
  const [{ publicKey }] = parseCertificates(authority.cert);
  const files = kept ? [] : toFiles(authorityPaths, authority);
  for (const [server, hosts] of Object.entries(servers)) {
    const paths = locateCertificate(folder, server);
    const names = [...new Set([...hosts, ...serverName, ...LOOPBACK_NAMES])];
    const earlier = readCertificate(paths);
    const isOwn = earlier?.verify(publicKey);
    if (isOwn && isSufficient(earlier!, names)) continue;
    const issued = await issueCertificate(authority, 'host', inDays(CERTIFICATE_DAYS), names);
    // What another authority has issued cannot be made again, so only --force replaces it.
    files.push(...toFiles(paths, issued, isOwn ? PEM : undefined));
  }
  return files;
}

/** Says what to do with the key of a folder's authority. */
export function describeAuthority(folder: string): string {
  return `Keep ${locateAuthority(folder).key} secret, and give it to no node: with it, this command renews certificates in their last year.`;
}

function readAuthority(paths: CertificatePaths): CertifiedKey | undefined {
  const { cert, key } = paths;
  if (!existsSync(cert) && !existsSync(key)) return undefined;
  const certificate = readCertificate(paths);
  const fix = 'move both away to get a new authority, which all nodes and clients then need';
  if (!certificate?.ca || certificate.publicKey.asymmetricKeyDetails?.namedCurve !== 'prime256v1')
    throw inputError(
      `${cert} and ${key} are not an authority of gossip configure and its key: restore them, or ${fix}`,
    );
  if (countDaysLeft(certificate) < CERTIFICATE_DAYS)
    throw inputError(`${cert} and ${key} last only until ${certificate.validTo}: ${fix}`);
  const pkcs8 = createPrivateKey(readFileSync(key)).export({ type: 'pkcs8', format: 'pem' });
  return { cert: readFileSync(cert, 'utf8'), key: `${pkcs8}` };
}

/** Returns undefined unless both files exist and belong together. */
function readCertificate({ cert, key }: CertificatePaths): X509Certificate | undefined {
  if (!existsSync(cert) || !existsSync(key)) return undefined;
  const [certificate] = parseCertificates(readFileSync(cert, 'utf8'));
  try {
    const isPair = certificate.checkPrivateKey(createPrivateKey(readFileSync(key)));
    return isPair ? certificate : undefined;
  } catch {
    return undefined;
  }
}

function isSufficient(certificate: X509Certificate, names: readonly string[]): boolean {
  const listed = certificate.subjectAltName?.split(', ') ?? [];
  const hasName = (name: string): boolean =>
    isIP(name) ? certificate.checkIP(name) !== undefined : listed.includes(`DNS:${name}`);
  return countDaysLeft(certificate) > RENEWAL_DAYS && names.every(hasName);
}

function toFiles(paths: CertificatePaths, { cert, key }: CertifiedKey, mark?: Mark): OutputFile[] {
  return [
    { flag: '--output', path: paths.cert, content: cert, mark },
    { flag: '--output', path: paths.key, content: key, mark, mode: 0o600 },
  ];
}

function inDays(days: number): Date {
  return new Date(Date.now() + days * DAY_MS);
}
