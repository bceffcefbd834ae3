import { X509Certificate } from 'node:crypto';

export const DAY_MS = 86_400_000;

const CERTIFICATE = /-----BEGIN [A-Z0-9 ]*CERTIFICATE-----.*?-----END [A-Z0-9 ]*-----/gs;

/** Returns the certificates in a PEM text, in their order. As in OpenSSL, a damaged one ends the list. */
export function parseCertificates(pem: string): X509Certificate[] {
  const certificates: X509Certificate[] = [];
  for (const [block] of pem.matchAll(CERTIFICATE)) {
    try {
      certificates.push(new X509Certificate(block));
    } catch {
      break;
    }
  }
  return certificates;
}

/** Returns the days until a certificate expires, which are negative afterward. */
export function countDaysLeft({ validTo }: X509Certificate): number {
  return (Date.parse(validTo) - Date.now()) / DAY_MS;
}

/** Whether a certificate has begun to be valid, and has not expired. */
export function isCurrent({ validFrom, validTo }: X509Certificate): boolean {
  const now = Date.now();
  return Date.parse(validFrom) <= now && now <= Date.parse(validTo);
}
