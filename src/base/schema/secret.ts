import { inputError } from '../errors/index.ts';

/**
 * What happens to a secret, which decides what it may contain:
 *
 * - `sent`: it is sent in an HTTP header.
 * - `expected`: it is compared with a header, which some platforms decode as UTF-8.
 * - `signing`: it only signs requests, so it may contain anything, and spaces at its ends count.
 */
export type SecretUse = 'sent' | 'expected' | 'signing';

/**
 * Returns a secret without what files and editors add around it, or an empty string if it is not set. HTTP libraries
 * quote a header that they reject, so a secret must pass here before it reaches them.
 *
 * @param name the variable or option that holds it
 * @param reject receives the message about an unusable secret, which has the name but nothing of the secret
 * @throws GossipError `input` with that message, unless `reject` is given
 */
export function readSecret(
  name: string,
  text: string | undefined,
  use: SecretUse = 'sent',
  reject: (message: string) => void = throwInputError,
): string {
  if (!text) return '';
  const secret = use === 'signing' ? text.replace(/^[\ufeff\r\n]+|[\r\n]\s*$/g, '') : text.trim();
  const problem = findProblem(secret, use);
  if (problem === null) return secret;
  reject(`${name} ${problem}`);
  return text;
}

function findProblem(secret: string, use: SecretUse): string | null {
  // If this counted as not set, a server would start without its token.
  if (secret === '') return 'has only spaces or line breaks: set it to the secret';
  if (use !== 'signing' && /[^\t -~\x80-\uffff]/.test(secret))
    return 'has a line break or a control character inside: set it to the secret alone, on one line';
  if (use === 'sent' && /[\u0100-\uffff]/.test(secret))
    return 'has a character that HTTP headers cannot carry, such as a curly quote or an invisible space: use only ASCII characters';
  return null;
}

function throwInputError(message: string): never {
  throw inputError(message);
}
