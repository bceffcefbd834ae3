/** Implements the steps of the RPC StepNodes. */
import type { MessageInitShape } from '@bufbuild/protobuf';
import { errorText, render } from '../../../base/errors/index.ts';
import type {
  StepNodesRequest,
  StepNodesResponseSchema,
} from '../../../base/gen/gossip/v1/simulation_pb.ts';
import { quoted } from '../../../base/text/index.ts';
import type { ConnectedNode } from '../../../node/client.ts';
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
  const report = await poller.callAlone(async () => {
    signal.throwIfAborted();
    for (const { client } of selectNodes(await poller.listAnswering(), step)) {
      await (step.case === 'reset' ? client.reset({}) : client.gossip({})).catch((error) => {
        problems.push(render(errorText(error), spellFlag));
      });
    }
  });
  return { problems, ...assessAgreement(report.nodes, report.isDown) };
}

function selectNodes(nodes: ConnectedNode[], step: StepNodesRequest['step']): ConnectedNode[] {
  if (nodes.length === 0)
    throw failedPrecondition('no node service answers, so none can be stepped');
  // A node that learns derives the round of an incoming call from the order of the ids.
  if (step.case !== 'gossip')
    return nodes.sort((a, b) => (a.state.numericId ?? 0) - (b.state.numericId ?? 0));
  const node = nodes.find(({ address }) => address === step.value);
  if (node !== undefined) return [node];
  throw failedPrecondition(`none of the watched node services answers at ${quoted(step.value)}`);
}
