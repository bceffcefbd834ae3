import { connect, type Socket } from 'node:net';
import { connect as connectEncrypted, createSecureContext } from 'node:tls';
import { type Credentials, createHandshakes, ROLE_NAMES, showedRole } from '../tls/index.ts';
import type { Address } from './address.ts';
import type { Incoming } from './incoming.ts';

/**
 * Returns a function that opens connections to peers. With credentials, it accepts only peers with the certificate of a
 * host.
 */
export function openerFor(credentials?: Credentials): (address: Address) => Socket {
  if (credentials === undefined) return connect;
  const secureContext = createSecureContext(credentials);
  return (address) => connectEncrypted({ ...address, secureContext, servername: ROLE_NAMES.host });
}

/** Wraps incoming connections in TLS. It reads nothing from peers without the certificate of a host. */
export function encrypted(incoming: Incoming, credentials: Credentials): Incoming {
  const handshakes = createHandshakes(credentials, [], (socket) => {
    if (showedRole(socket, 'host')) incoming.accept(socket);
    else socket.destroy();
  });
  return {
    ...incoming,
    accept: handshakes.add,
    stop() {
      handshakes.close();
      incoming.stop();
    },
  };
}
