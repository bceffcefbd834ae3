import { createPrivateKey, type KeyObject, type X509Certificate } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import {
  type GossipError,
  inputError,
  type Message,
  msg,
  setting,
} from '../../base/errors/index.ts';
import { recordInput } from '../../base/runtime/input-files.ts';
import type { Credentials } from './credentials.ts';
import { HOW_TO_RENEW } from './expiry.ts';
import { isCurrent, parseCertificates } from './pem.ts';

/** The paths of the credential files. Each key is named after the corresponding flag. */
export interface CredentialFiles {
  readonly tlsCert: string;
  readonly tlsKey: string;
  readonly tlsCa?: string;
}

export function readCredentials(files: Required<CredentialFiles>): Promise<Required<Credentials>>;
export function readCredentials(files: CredentialFiles): Promise<Credentials>;
/**
 * Reads credentials from PEM files.
 *
 * @throws GossipError `input`, naming the flag, if a file is unreadable or invalid, the key does not match the
 * certificate, or the certificate or every authority is not currently valid
 */
export async function readCredentials(files: CredentialFiles): Promise<Credentials> {
  const { tlsCert, tlsKey, tlsCa } = files;
  const credentials = {
    cert: await readCredentialFile(setting('tlsCert'), tlsCert),
    key: await readCredentialFile(setting('tlsKey'), tlsKey),
    ...(tlsCa !== undefined && { ca: await readCredentialFile(setting('tlsCa'), tlsCa) }),
  };
  checkCredentials(files, credentials);
  return credentials;
}

/** Checks the texts of credential files. Throws as `readCredentials` does. */
export function checkCredentials(
  { tlsCert = '', tlsKey = '', tlsCa = '' }: Partial<CredentialFiles>,
  { cert, key = '', ca }: Partial<Credentials>,
): void {
  // One valid authority is enough: after a rolling renewal, the file may still have the earlier one.
  if (ca !== undefined) requireCurrent(setting('tlsCa'), tlsCa, parseCertificates(ca));
  if (cert === undefined) return;
  const certificate = requireCurrent(
    setting('tlsCert'),
    tlsCert,
    parseCertificates(cert).slice(0, 1),
  );
  if (!certificate.checkPrivateKey(parsePrivateKey(tlsKey, key))) {
    throw inputError(
      msg`${setting('tlsKey')} ${tlsKey} is not the key of ${tlsCert}: pass a certificate and its matching key`,
    );
  }
}

/** Reads the credentials of a server for which TLS and `tlsCa` are optional. Throws as `readCredentials` does. */
export async function readServerCredentials({
  tlsCert,
  tlsKey,
  tlsCa,
}: Partial<CredentialFiles>): Promise<Credentials | undefined> {
  if ((tlsCert ?? tlsKey ?? tlsCa) === undefined) return undefined;
  if (tlsCert !== undefined && tlsKey !== undefined)
    return readCredentials({ tlsCert, tlsKey, tlsCa });
  throw inputError(
    msg`${setting('tlsCert')} and ${setting('tlsKey')} must be given together to serve HTTPS`,
  );
}

/** Reads the certificates of trusted authorities from a PEM file. Throws as `readCredentials` does. */
export async function readAuthority(file: string): Promise<string> {
  const ca = await readCredentialFile(setting('tlsCa'), file);
  checkCredentials({ tlsCa: file }, { ca });
  return ca;
}

async function readCredentialFile(flag: Message, file: string): Promise<string> {
  // The error of `readFile` would quote the key.
  if (file.includes('-----BEGIN'))
    throw inputError(msg`${flag} is PEM text: save it in a file, and give the path of that file`);
  try {
    recordInput(file);
    return await readFile(file, 'utf8');
  } catch (cause) {
    throw inputError(msg`${flag}: ${(cause as Error).message}`, { cause });
  }
}

/** Returns the first of a file's certificates that is currently valid, or throws why none is. */
function requireCurrent(
  flag: Message,
  file: string,
  certificates: readonly X509Certificate[],
): X509Certificate {
  if (certificates.length === 0) throw notPemError(flag, file, 'certificate');
  const current = certificates.find(isCurrent);
  if (current !== undefined) return current;
  const early = certificates.find(({ validFrom }) => Date.now() < Date.parse(validFrom));
  throw inputError(
    early === undefined
      ? msg`${flag} ${file} expired at ${certificates[0].validTo}: ${HOW_TO_RENEW}`
      : msg`${flag} ${file} is not valid before ${early.validFrom}: check the clock of this machine`,
  );
}

function parsePrivateKey(file: string, text: string): KeyObject {
  try {
    return createPrivateKey(text);
  } catch (cause) {
    throw notPemError(setting('tlsKey'), file, 'private key', cause);
  }
}

function notPemError(flag: Message, file: string, what: string, cause?: unknown): GossipError {
  const begin = `-----BEGIN ${what.toUpperCase()}-----`;
  return inputError(
    msg`${flag} ${file} has no ${what}: it must be a PEM file that has no password and contains the line ${begin}`,
    { cause },
  );
}
