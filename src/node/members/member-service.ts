import type { ServiceImpl } from '@connectrpc/connect';
import type { MemberService } from '../../base/gen/gossip/v1/members_pb.ts';
import type { MemberChange } from '../../member/membership/member-list.ts';
import { throwIfStopping } from '../../server/call-error.ts';
import type { NodeController } from '../controller/controller.ts';
import { followChanges } from '../entries/changes.ts';
import { throwAsStatus, withStatus } from '../steps/statuses.ts';

/** The changes that a reader may fall behind: eight for each member of the largest cluster. */
const MAX_LAG = 16_384;

/** Yields the current members, `synced`, and then each change. It throws as `followChanges` does. */
export function followMembers(
  { members: { list, watch }, stopping }: NodeController,
  left: AbortSignal,
): AsyncGenerator<MemberChange | 'synced'> {
  return followChanges('members', { list, watch, weigh: () => 1, maxLag: MAX_LAG }, left, stopping);
}

/** Returns the handlers for a node. Reads wait until it is ready. All fail with `failed_precondition` if it has no period. */
export function implementMemberService(
  controller: NodeController,
): ServiceImpl<typeof MemberService> {
  const { members, stopping, waitToRead } = controller;
  return {
    async list() {
      await waitToRead()?.catch(throwAsStatus);
      return { members: withStatus(members.list) };
    },
    async *watch(_, { signal }) {
      try {
        await waitToRead();
        for await (const change of followMembers(controller, signal))
          yield change === 'synced'
            ? { synced: true }
            : { member: change, removed: change.removed };
      } catch (error) {
        throwAsStatus(error);
      }
    },
    setTags({ tags }) {
      withStatus(() => {
        throwIfStopping(stopping);
        members.setTags(tags);
      });
      return {};
    },
  };
}
