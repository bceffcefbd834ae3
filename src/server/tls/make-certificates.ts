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
  type X509Certificate,
  X509CertificateGenerator,
} from '@peculiar/x509';
import { type Certificates, type Credentials, ROLE_NAMES, type Role } from './credentials.ts';

const ALGORITHM = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' } as const;
/** Certificates are backdated by this many milliseconds, because the clocks of machines differ. */
const CLOCK_SKEW = 300_000;

/**
 * Creates a certificate authority, and a certificate for each role. The authority's key is discarded, so that it cannot
 * sign anything else.
 *
 * @param until when the certificates expire
 * @param names DNS names (wildcards are allowed) and IP addresses of the machines, to include in the certificates. They
 * are needed only for clients that check a server's address against its certificate, such as browsers.
 */
export async function makeCertificates(
  until: Date,
  names: readonly string[] = [],
): Promise<Certificates> {
  const validity = { notBefore: new Date(Date.now() - CLOCK_SKEW), notAfter: until };
  const authorityKeys = await createKeys();
  const authority = await X509CertificateGenerator.createSelfSigned({
    ...validity,
    // OpenSSL finds an issuer by its name, and one file may trust two authorities during a renewal.
    name: `CN=Gossip authority ${crypto.randomUUID()}`,
    keys: authorityKeys,
    signingAlgorithm: ALGORITHM,
    extensions: [
      new BasicConstraintsExtension(true, 0, true),
      new KeyUsagesExtension(KeyUsageFlags.keyCertSign, true),
      // RFC 5280 asks for key identifiers, and strict clients such as Python 3.13 insist on them.
      await SubjectKeyIdentifierExtension.create(authorityKeys.publicKey),
    ],
  });

  async function certify(role: Role): Promise<Required<Credentials>> {
    const keys = await createKeys();
    const certificate = await X509CertificateGenerator.create({
      ...validity,
      subject: `CN=Gossip ${role}`,
      issuer: authority.subject,
      publicKey: keys.publicKey,
      signingKey: authorityKeys.privateKey,
      signingAlgorithm: ALGORITHM,
      extensions: [
        new BasicConstraintsExtension(false, undefined, true),
        new KeyUsagesExtension(KeyUsageFlags.digitalSignature, true),
        await SubjectKeyIdentifierExtension.create(keys.publicKey),
        await AuthorityKeyIdentifierExtension.create(authorityKeys.publicKey),
        new ExtendedKeyUsageExtension([ExtendedKeyUsage.serverAuth, ExtendedKeyUsage.clientAuth]),
        new SubjectAlternativeNameExtension(
          [ROLE_NAMES[role], ...names].map((value) => ({
            type: isIP(value) ? ('ip' as const) : ('dns' as const),
            value,
          })),
        ),
      ],
    });
    return { cert: pem(certificate), key: await privatePem(keys), ca: pem(authority) };
  }

  return { runner: await certify('runner'), host: await certify('host') };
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
