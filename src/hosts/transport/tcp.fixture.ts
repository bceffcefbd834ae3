import { test } from 'uvu';
import { within } from '../../server/within.fixture.ts';
import { createTcp, type TcpSettings, type TcpTransport } from './tcp.ts';

const HOUR = 3_600_000;

/** For tests: creates a transport that is closed when the test ends. Its deadlines only pass if the test sets them. */
export type CreateTcp = (settings?: TcpSettings) => TcpTransport;

/** Defines a test of TCP transports with a time limit. */
export function tcpTest(
  title: string,
  body: (create: CreateTcp) => Promise<void>,
  declare: typeof test.only = test,
): void {
  declare(title, async () => {
    const made: TcpTransport[] = [];
    const create: CreateTcp = (settings) => {
      const limits = { handshake: HOUR, ...settings?.limits };
      const transport = createTcp({ deadline: HOUR, ...settings, limits });
      made.push(transport);
      return transport;
    };
    try {
      await within(title, body(create));
    } finally {
      const closed = Promise.all(made.map((transport) => transport.close(100)));
      await within(`${title}: close`, closed);
    }
  });
}
