/** Implements the steps of the RPC StepNodes. */
import type { MessageInitShape } from '@bufbuild/protobuf';
import { errorText, render } from '../../../base/errors/index.ts';
import type {
  StepNodesRequest,
  StepNodesResponseSchema,
} from '../../../base/gen/gossip/v1/simulation_pb.ts';
import { quoted } from '../../../base/text/index.ts';
import type { NodeClient } from '../../../node/client.ts';
import { assessAgreement } from '../../../node/state.ts';
import { spellFlag } from '../../../simulator/model/notation/to-flags.ts';
import { failedPrecondition, invalid } from './stored/rpc-errors.ts';
import type { NodePoller } from './watched-nodes.ts';

/** What a step did, and the state in which it left the nodes. */
export type StepResult = MessageInitShape<typeof StepNodesResponseSchema>;

/**
 * Takes a step on the nodes that answer. A call that fails is reported, and does not keep the others from their turns.
 *
 * @param signal drops the step if it aborts before the step begins
 * @throws ConnectError if the step is not valid, or if none of its nodes answers
 */
export async function stepNodes(
  poller: NodePoller,
  { step }: StepNodesRequest,
  signal: AbortSignal,
): Promise<StepResult> {
  if (!step.value)
    throw invalid('the step is missing: set gossip to an address, or round or reset to true');
  const problems: string[] = [];
  const report = await poller.callAlone(async (clients) => {
    signal.throwIfAborted();
    for (const client of selectClients(clients, step)) {
      await (step.case === 'reset' ? client.reset({}) : client.gossip({})).catch((error) => {
        problems.push(render(errorText(error), spellFlag));
      });
    }
  });
  return { problems, ...assessAgreement(report.nodes, report.isDown) };
}

function selectClients(
  clients: ReadonlyMap<string, NodeClient>,
  step: StepNodesRequest['step'],
): NodeClient[] {
  if (clients.size === 0)
    throw failedPrecondition('no node service answers, so none can be stepped');
  if (step.case !== 'gossip') return [...clients.values()];
  const client = clients.get(step.value);
  if (client !== undefined) return [client];
  throw failedPrecondition(`none of the watched node services answers at ${quoted(step.value)}`);
}
