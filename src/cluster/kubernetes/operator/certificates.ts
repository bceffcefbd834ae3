import { readFile } from 'node:fs/promises';
import { clusterDomain } from '../../index.ts';
import type { Certificates } from '../../tls/index.ts';
import { type Making, namesFor } from './objects/index.ts';

/**
 * Validity of certificates, in milliseconds. A Simulation may be suspended for months. Only its own pods trust the
 * certificates, which are removed when it ends.
 */
const LIFETIME = 365 * 86_400_000;

/**
 * Makes certificates for the hosts of a graph and for their runner. They include the hosts' DNS names, for tools like
 * grpcurl.
 */
export async function certificatesFor(making: Making): Promise<Certificates> {
  const service = `${namesFor(making).hosts}.${making.simulation.namespace}.svc`;
  const domain = clusterDomain(await readFile('/etc/resolv.conf', 'utf8').catch(() => ''));
  const names = [`*.${service}`, `*.${service}.${domain}`];
  // Loaded lazily, because an operator on standby needs no certificates.
  const { makeCertificates } = await import('../../tls/make-certificates.ts');
  return makeCertificates(new Date(Date.now() + LIFETIME), names);
}
