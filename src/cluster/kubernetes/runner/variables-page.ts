import type { IncomingMessage } from 'node:http';
import { type Page, textPage } from '../../http/pages.ts';
import { formatVariables } from '../../node-runner/node-variables.ts';
import type { Variables } from '../../node-service/variables.ts';
import { TOKEN_HEADER, tokensMatch } from '../../transport/token.ts';

/**
 * Answers a pod that asks for its file of variables.
 *
 * @param variables of all nodes; null until the runner has computed them
 */
export function variablesPage(
  { url = '', headers }: IncomingMessage,
  token: string,
  variables: readonly Variables[] | null,
): Page {
  if (!tokensMatch(token, `${headers[TOKEN_HEADER] ?? ''}`))
    return textPage(`send the token in the header ${TOKEN_HEADER}\n`, 401);
  if (variables === null) return textPage('the runner has not computed them yet\n', 503);
  const found = variables[Number(/\?node=(\d+)$/.exec(url)?.[1])];
  return found ? textPage(formatVariables(found)) : textPage('there is no such node\n', 404);
}
