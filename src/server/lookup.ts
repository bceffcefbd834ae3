import dns from 'node:dns';
import type { LookupFunction } from 'node:net';

/**
 * A `lookup` for `net.connect` that resolves a name to IPv4, and to IPv6 only if that fails. A server may listen only on
 * the IPv4 address of a name that has both, and a network with only IPv4 gets one query instead of two.
 */
export const lookUpIPv4First: LookupFunction = (name, options, done) => {
  // Drop the hint ADDRCONFIG, with which a name of ::1 or 127.0.0.1 needs another address of the same family.
  const withFamily = (family: number) => ({ all: options.all, family });
  dns.lookup(name, withFamily(4), (error, ...found) => {
    if (error === null) done(null, ...found);
    else dns.lookup(name, withFamily(6), done);
  });
};
