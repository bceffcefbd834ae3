/** What `gossip configure --period` refuses, warns about and writes for nodes that take their own turns. */
import { inputError } from '../../../base/errors/index.ts';
import { formatCount, shellPath } from '../../../base/text/index.ts';
import { warnOfTimetable } from '../../../node/clock/period.ts';
import type { Variables } from '../../../node/variables.ts';
import { isLoopback } from '../../../server/address.ts';
import { TOKEN_HEADER } from '../../../server/token.ts';
import { toFlag } from '../../../simulator/model/notation/to-flags.ts';
import type { PlannedSimulation } from '../../../simulator/plan/index.ts';
import { MIN_VALUE } from '../../../transport/transport.ts';
import { notice } from '../terminal/print.ts';

/** The settings of node services that only a runner uses. */
const RUNNER_SETTINGS = ['repetitions', 'redraw', 'maxRounds', 'tolerance', 'visualize'];

/** Throws GossipError `input` for flags that need a runner. */
export function rejectRunnerFlags(flags: { readonly format: string }): void {
  // On Kubernetes, --name names the objects.
  const others = flags.format === 'kubernetes' ? ['keep', 'nodesPerHost'] : ['name'];
  const given = [...RUNNER_SETTINGS, 'results', ...others].find((name) =>
    Object.hasOwn(flags, name),
  );
  if (given === undefined) return;
  throw inputError(
    `${toFlag(given)} does not apply to nodes with --period, which have no runner and store no runs: remove one of the two flags`,
  );
}

/** Warns about the parts of a simulation that such nodes cannot follow. Throws GossipError `input` for a sweep. */
export function checkForOwnClocks({ simulation, plan }: PlannedSimulation): void {
  const { executions, algorithm } = plan;
  const swept = Object.keys(executions[0]).filter((name) =>
    executions.some((parameters) => parameters[name] !== executions[0][name]),
  );
  if (swept.length > 0)
    throw inputError(
      `nodes with --period have no runner to sweep ${formatCount(executions.length, 'combination')} of parameters: give only one value for ${swept.join(' and ')}, or remove --period`,
    );
  if (!simulation.isPlain)
    notice(
      `nodes with --period have no runner and store no runs, so they ignore these fields of a Simulation: ${RUNNER_SETTINGS.join(', ')} and simulationProperties`,
    );
  for (const warning of warnOfTimetable(algorithm.name, algorithm.strategy)) notice(warning);
}

/** Turns the variables of a node that a runner drives into those of a node with this period. On a network, it needs tokens. */
export function withPeriod(
  { REPETITIONS, PEER_HOST, ...variables }: Variables,
  period: string,
): Variables {
  // On a network, such a node listens on IPv4 and IPv6 by default.
  const access: Variables = isLoopback(PEER_HOST) ? { PEER_HOST } : { REQUIRE_TOKEN: 'True' };
  return { ...variables, ...access, GOSSIP_PERIOD: period };
}

/** Checks whether a node does not start without tokens. */
export function needsTokens({ REQUIRE_TOKEN }: Variables): boolean {
  return REQUIRE_TOKEN !== undefined;
}

/**
 * Returns a curl command that offers a value below the start values of all nodes, if an int32 can be.
 *
 * @param ca the path of the authority's certificate, if the node serves TLS
 */
export function formatOffer(address: string, nodes: readonly Variables[], ca?: string): string {
  // A node that draws its own value has at least 0.
  const minimum = Math.min(...nodes.map(({ NODE_VALUE }) => Number(NODE_VALUE ?? 0)));
  const body = JSON.stringify({ value: Math.max(minimum - 1, MIN_VALUE) });
  const server = ca ? `--cacert ${shellPath(ca)} https://${address}` : `http://${address}`;
  const flags = `-H 'Content-Type: application/json' -d '${body}' -w '\\n' ${server}/gossip.v1.NewsService/OfferValue`;
  if (!needsTokens(nodes[0])) return `curl ${flags}`;
  // As an argument, the token would appear in the list of processes.
  return `echo "${TOKEN_HEADER}: $GOSSIP_TOKEN" | curl -H @- ${flags}`;
}
