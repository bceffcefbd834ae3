import type { IncomingMessage } from 'node:http';
import type { Variables } from '../../node/variables.ts';
import { formatVariables } from '../../runner/node-variables.ts';
import { type Page, textPage } from '../../server/http/pages.ts';
import { TOKEN_HEADER, tokensMatch } from '../../server/token.ts';

export type PodVariables = readonly (readonly Variables[])[];

/**
 * Answers a pod that asks for the variables of its nodes: as a file for one node, or as a JSON list for a pod.
 *
 * @param variables of all nodes, by pod; null until the runner has computed them
 */
export function variablesPage(
  { url = '', headers }: IncomingMessage,
  token: string,
  variables: PodVariables | null,
): Page {
  if (!tokensMatch(token, `${headers[TOKEN_HEADER] ?? ''}`))
    return textPage(`send the token in the header ${TOKEN_HEADER}\n`, 401);
  if (variables === null) return textPage('the runner has not computed them yet\n', 503);
  const [, kind, index] = /\?(node|pod)=(\d+)$/.exec(url) ?? [];
  if (kind === 'pod') {
    const nodes = variables[Number(index)];
    if (nodes === undefined) return textPage('there is no such pod\n', 404);
    return { status: 200, type: 'application/json', body: JSON.stringify(nodes) };
  }
  const found = variables.flat()[Number(index)];
  return found ? textPage(formatVariables(found)) : textPage('there is no such node\n', 404);
}
