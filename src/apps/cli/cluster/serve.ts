/** `gossip cluster` without --news. */
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { GossipError, type Message } from '../../../base/errors/index.ts';
import type { ConnectedNode } from '../../../node/client.ts';
import { formatCurlCommand, formatCurlHeaders } from '../../../runner/access.ts';
import { createLocalNodes } from '../../../runner/local-nodes.ts';
import { createMeasurer } from '../../../simulator/index.ts';
import type { SimulationPlan } from '../../../simulator/plan/index.ts';
import { createDirectoryStorage } from '../../../storage/index.ts';
import { codeFolders } from '../flags/code-folders.ts';
import { DEFAULT_RESULTS } from '../flags/flags.ts';
import { serveNodesUi } from '../run/nodes-ui.ts';
import { packLocalNodes } from '../run/on-node-services.ts';
import { withPrivateFiles } from '../run/private-files.ts';
import { notice } from '../terminal/print.ts';
import { createProgress } from '../terminal/progress.ts';
import { type ClusterFlags, PERIODS } from './flags.ts';
import { renderForCluster } from './messages.ts';

const COMMAND = 'gossip cluster';
/** Random start values are not negative. */
const FIRST_NEWS = -1;
/** The pause between two calls that ask a node about its strategy, in milliseconds. */
const CHECK_INTERVAL_MS = 100;

/**
 * Runs the nodes of a plan and the web UI, until the signal aborts.
 *
 * @throws the signal's reason, or GossipError `failed` if the nodes do not start or have all ended
 */
export async function serveCluster(
  plan: SimulationPlan,
  flags: ClusterFlags,
  signal: AbortSignal,
): Promise<never> {
  const { period = PERIODS.watching } = flags;
  const say = (text: Message): void => notice(renderForCluster(text));
  const packing = packLocalNodes([plan], flags);
  const [graph] = plan.graphs;
  const measurer = createMeasurer({ jobs: 1, exact: true, sample: null, signal, notice: say });
  const measures = await measurer.measure(graph, plan.algorithm.strategy.measures, plan.seed);
  const storage = createDirectoryStorage(DEFAULT_RESULTS);
  const shown = { results: DEFAULT_RESULTS, storage, ...codeFolders(flags) };
  const ui = await serveNodesUi(shown, say, COMMAND);
  const progress = await createProgress(1, 'clusters');
  const provider = createLocalNodes(
    packing,
    {
      notice: (text) => progress.say(`gossip: ${renderForCluster(text)}`),
      onStarting: progress.pause,
    },
    { GOSSIP_PERIOD: period },
  );
  const ended = new AbortController();
  try {
    const nodes = await provider.connect({ plan, graph, measures }, signal).finally(progress.stop);
    const supervisor = provider.supervise((text) => {
      // Ctrl-C also reaches the nodes, and an error ends them.
      if (!signal.aborted && !ended.signal.aborted) say(text);
    });
    ui?.showCluster(provider, supervisor);
    return await withPrivateFiles(COMMAND, async (save) => {
      const headers = await save('headers', formatCurlHeaders(provider.current().token));
      const showCall = (method: string, request: object): void =>
        console.error(`  ${formatCurlCommand(nodes[0].address, method, request, headers)}`);
      say(
        `${graph.source.name} runs as ${provider.describe()}, with ${plan.algorithm.name} and a period of ${period}, until you press Ctrl-C`,
      );
      if (ui !== null) say(`watch the nodes at ${ui.url}`);
      say('nodes keep the smallest value, so to give them news, offer one below all earlier ones:');
      showCall('NewsService/OfferValue', { value: FIRST_NEWS });
      say('they also share entries; to put one:');
      showCall('EntryService/Put', { key: 'color', value: 'blue' });
      if (plan.algorithm.sha256 !== null) void reportStrategyProblem(nodes, say, ended.signal);
      if (!signal.aborted) await Promise.race([supervisor.allDown, once(signal, 'abort')]);
      signal.throwIfAborted();
      throw new GossipError('failed', 'all nodes are down');
    });
  } finally {
    ended.abort();
    await Promise.all([ui?.stop(), provider.close()]);
  }
}

/** Asks the nodes in turn until the strategy of one has failed, which only its own log would show. */
async function reportStrategyProblem(
  nodes: readonly ConnectedNode[],
  say: (text: Message) => void,
  signal: AbortSignal,
): Promise<void> {
  for (let node = 0; !signal.aborted; node = (node + 1) % nodes.length) {
    const response = await nodes[node].client.inspectNode({}).catch(() => null);
    const problem = response?.node?.clock?.strategyProblem;
    if (problem !== undefined) {
      say(`${problem}; in such turns, nodes treat all neighbors alike`);
      return;
    }
    await sleep(CHECK_INTERVAL_MS);
  }
}
