import { readFileSync, statSync } from 'node:fs';
import { createSecureContext } from 'node:tls';
import { errorText, type Message, msg } from '../../base/errors/index.ts';
import type { Credentials, Renewable } from './credentials.ts';
import { type CredentialFiles, checkCredentials } from './read-credentials.ts';

/** The shortest time between two looks at the files, in milliseconds. */
const CHECK_INTERVAL_MS = 1000;

const FILE_OF_PART = { cert: 'tlsCert', key: 'tlsKey', ca: 'tlsCa' } as const;

/**
 * Makes credentials follow their files. The files are read when a connection needs them, so an idle server does no work.
 * They are not watched, because Kubernetes renews a mounted Secret by replacing a link above them.
 *
 * All parts change together, because a renewal may bring a new authority. If the new set is unusable, the old one stays.
 *
 * @param first what was read from `files` at the start
 * @param report is told of each renewal, and once of each reason to refuse one
 */
export function renewFromFiles<C extends Partial<Credentials>>(
  first: C,
  files: Partial<CredentialFiles>,
  report: (text: Message) => void,
): Renewable<C> {
  const parts = Object.keys(first) as (keyof typeof FILE_OF_PART)[];
  let current = first;
  let checkedAt = performance.now();
  let lastProblem = '';

  function read(): C {
    const texts = parts.map((part) => {
      const file = files[FILE_OF_PART[part]]!;
      // A pipe has no second content, and reading it could block.
      return [part, statSync(file).isFile() ? readFileSync(file, 'utf8') : first[part]];
    });
    return Object.fromEntries(texts);
  }

  function renew(): void {
    const next = read();
    const isNext = (other: C): boolean => parts.every((part) => other[part] === next[part]);
    // If a second reading differs, the files were replaced during the first, which may have parts of two sets.
    if (isNext(current) || !isNext(read())) return;
    checkCredentials(files, next);
    // This finds what only OpenSSL refuses, such as a weak key or a broken chain.
    createSecureContext(next);
    current = next;
    report('new connections use the renewed TLS files');
  }

  function check(): void {
    try {
      renew();
      lastProblem = '';
    } catch (error) {
      if (`${error}` !== lastProblem)
        report(msg`the earlier TLS files stay in use: ${errorText(error)}`);
      lastProblem = `${error}`;
    }
  }

  return {
    ...first,
    current() {
      if (performance.now() - checkedAt >= CHECK_INTERVAL_MS) {
        checkedAt = performance.now();
        check();
      }
      return current;
    },
  };
}
