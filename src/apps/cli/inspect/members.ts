import type { Member } from '../../../base/gen/gossip/v1/members_pb.ts';
import { type ConnectedNode, SHORT_DEADLINE } from '../../../node/client.ts';

/**
 * Returns the members that are not alive, or none if the node does not tell: MemberService admits fewer callers than
 * InspectNode, and waits until a new node is ready.
 */
export async function listNotAlive({ client, state }: ConnectedNode): Promise<Member[]> {
  const { alive, ...others } = state.clock?.memberStatuses ?? {};
  if (!Object.values(others).some(Boolean)) return [];
  const response = await client.listMembers({}, SHORT_DEADLINE).catch(() => undefined);
  return response?.members.filter(({ status }) => status !== 'alive') ?? [];
}
