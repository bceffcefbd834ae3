// Required by the library below.
import 'reflect-metadata';
import { isIP } from 'node:net';
import {
  AuthorityKeyIdentifierExtension,
  BasicConstraintsExtension,
  ExtendedKeyUsage,
  ExtendedKeyUsageExtension,
  KeyUsageFlags,
  KeyUsagesExtension,
  PemConverter,
  SubjectAlternativeNameExtension,
  SubjectKeyIdentifierExtension,
  X509Certificate,
  X509CertificateGenerator,
} from '@peculiar/x509';
import { type Certificates, type Credentials, ROLE_NAMES, type Role } from './credentials.ts';

const ALGORITHM = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' } as const;
/** Certificates are backdated by this many milliseconds, because the clocks of machines differ. */
const CLOCK_SKEW = 300_000;

/** A certificate with its key, in PEM format. */
export type CertifiedKey = Omit<Credentials, 'ca'>;

/**
 * Creates a certificate authority, and a certificate for each role. The authority's key is discarded, so that it cannot
 * sign anything else. See `issueCertificate` for the parameters.
 */
export async function makeCertificates(
  until: Date,
  names: readonly string[] = [],
): Promise<Certificates> {
  const authority = await createAuthority(until);
  const certify = async (role: Role): Promise<Required<Credentials>> => ({
    ...(await issueCertificate(authority, role, until, names)),
    ca: authority.cert,
  });
  return { runner: await certify('runner'), host: await certify('host') };
}

/** Creates a certificate authority that expires at `until`. */
export async function createAuthority(until: Date): Promise<CertifiedKey> {
  const keys = await createKeys();
  const certificate = await X509CertificateGenerator.createSelfSigned({
    ...toValidity(until),
    // OpenSSL finds an issuer by its name, and one file may trust two authorities during a renewal.
    name: `CN=Gossip authority ${crypto.randomUUID()}`,
    keys,
    signingAlgorithm: ALGORITHM,
    extensions: [
      new BasicConstraintsExtension(true, 0, true),
      new KeyUsagesExtension(KeyUsageFlags.keyCertSign, true),
      // RFC 5280 asks for key identifiers, and strict clients such as Python 3.13 insist on them.
      await SubjectKeyIdentifierExtension.create(keys.publicKey),
    ],
  });
  return { cert: pem(certificate), key: await privatePem(keys) };
}

/**
 * Creates a key, and its certificate for a role.
 *
 * @param authority one of `createAuthority`
 * @param until when the certificate expires
 * @param names DNS names (wildcards are allowed) and IP addresses of the machines, to include in the certificate. They
 * are needed only for clients that check a server's address against its certificate, such as browsers.
 */
export async function issueCertificate(
  authority: CertifiedKey,
  role: Role,
  until: Date,
  names: readonly string[],
): Promise<CertifiedKey> {
  const issuer = new X509Certificate(authority.cert);
  const issuerKey = PemConverter.decodeFirst(authority.key);
  const keys = await createKeys();
  const certificate = await X509CertificateGenerator.create({
    ...toValidity(until),
    subject: `CN=Gossip ${role}`,
    issuer: issuer.subject,
    publicKey: keys.publicKey,
    signingKey: await crypto.subtle.importKey('pkcs8', issuerKey, ALGORITHM, false, ['sign']),
    signingAlgorithm: ALGORITHM,
    extensions: [
      new BasicConstraintsExtension(false, undefined, true),
      new KeyUsagesExtension(KeyUsageFlags.digitalSignature, true),
      await SubjectKeyIdentifierExtension.create(keys.publicKey),
      await AuthorityKeyIdentifierExtension.create(issuer.publicKey),
      new ExtendedKeyUsageExtension([ExtendedKeyUsage.serverAuth, ExtendedKeyUsage.clientAuth]),
      new SubjectAlternativeNameExtension(
        [ROLE_NAMES[role], ...names].map((value) => ({
          type: isIP(value) ? ('ip' as const) : ('dns' as const),
          value,
        })),
      ),
    ],
  });
  return { cert: pem(certificate), key: await privatePem(keys) };
}

function toValidity(notAfter: Date): { notBefore: Date; notAfter: Date } {
  return { notBefore: new Date(Date.now() - CLOCK_SKEW), notAfter };
}

function createKeys(): Promise<CryptoKeyPair> {
  return crypto.subtle.generateKey(ALGORITHM, true, ['sign', 'verify']);
}

function pem(certificate: X509Certificate): string {
  return `${certificate.toString('pem')}\n`;
}

async function privatePem({ privateKey }: CryptoKeyPair): Promise<string> {
  const bytes = await crypto.subtle.exportKey('pkcs8', privateKey);
  return `${PemConverter.encode(bytes, PemConverter.PrivateKeyTag)}\n`;
}
