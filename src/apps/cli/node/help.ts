/** The help on running node services by hand. */
import type { Command } from 'commander';
import { NODE_VARIABLES } from '../../../node/variables.ts';
import { createHelp } from '../program/help/documented-command.ts';

const EXAMPLES = `Two nodes on this machine, and a runner. Run each command in its own terminal:
  HOSTNAME=a NEIGHBORS=b=127.0.0.1:9102 GRPC_PORT=8101 PEER_PORT=9101 gossip node
  HOSTNAME=b NEIGHBORS=a=127.0.0.1:9101 GRPC_PORT=8102 PEER_PORT=9102 gossip node
  echo a b >pair.txt; gossip runner pair.txt --hosts 127.0.0.1:8101,127.0.0.1:8102
Or two members of a cluster, which need no runner, and an entry that both get:
  HOSTNAME=a JOIN=127.0.0.1:9101 GRPC_PORT=8101 PEER_PORT=9101 gossip node
  HOSTNAME=b JOIN=127.0.0.1:9101 GRPC_PORT=8102 PEER_PORT=9102 gossip node
  curl -H 'Content-Type: application/json' -d '{"key":"color","value":"blue"}' \\
    http://127.0.0.1:8101/gossip.v1.EntryService/Put
In PowerShell, set each variable first, as in $env:HOSTNAME = 'a'.`;

/** Formats examples and the variables of a node, for the width of a command's help. */
export function formatNodeHelp(command: Command): string {
  const variables = Object.entries(NODE_VARIABLES.shape).map(
    ([name, { description = '' }]) => [name, description.replaceAll('`', '')] as const,
  );
  const help = createHelp(command);
  // The long names of measures would leave no room for the descriptions beside them.
  const wrap = (text: string): string => help.boxWrap(text, (help.helpWidth ?? 80) - 6);
  const entries = variables.map(
    ([name, text]) => `  ${name}\n${wrap(text).replace(/^/gm, ' '.repeat(6))}`,
  );
  return [EXAMPLES, '', 'Variables:', ...entries].join('\n');
}
