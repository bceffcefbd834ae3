import { type Message, msg, setting } from '../../base/errors/index.ts';
import { countDaysLeft, DAY_MS, parseCertificates } from './pem.ts';

const WARNING_DAYS = 31;

/** The fix that messages name for an old certificate. */
export const HOW_TO_RENEW =
  "repeat the command that made it, such as gossip configure or gossip certificates, and put the new files in place of the server's";

/**
 * Warns once a day, from a month before a server's certificate expires. It needs a timer, because a server whose clients
 * keep their connections has no handshakes.
 *
 * @param read returns the certificate in use, in PEM format
 * @param file its path, for the message
 */
export function watchExpiry(read: () => string, file: string, warn: (text: Message) => void): void {
  function check(): void {
    const [certificate] = parseCertificates(read());
    const days = countDaysLeft(certificate);
    if (days > WARNING_DAYS) return;
    const verb = days < 0 ? 'expired' : 'expires';
    warn(msg`${setting('tlsCert')} ${file} ${verb} at ${certificate.validTo}: ${HOW_TO_RENEW}`);
  }

  check();
  setInterval(check, DAY_MS).unref();
}
