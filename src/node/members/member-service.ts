import type { ServiceImpl } from '@connectrpc/connect';
import type { MemberService } from '../../base/gen/gossip/v1/members_pb.ts';
import type { MemberChange } from '../../member/membership/member-list.ts';
import { throwIfStopping } from '../../server/call-error.ts';
import type { NodeController } from '../controller/controller.ts';
import { createFeed, type Feed } from '../entries/feed.ts';
import { streamFeed } from '../entries/stream-feed.ts';
import { throwAsStatus, withStatus } from '../steps/statuses.ts';

export function createMemberFeed({ members, stopping }: NodeController): Feed<MemberChange> {
  const { list, watch } = members;
  return createFeed<MemberChange>(
    { subject: 'members', keyOf: ({ name }) => name, list, watch },
    stopping,
  );
}

/** Returns the handlers for a node. Reads wait until it is ready. All fail with `failed_precondition` if it has no period. */
export function implementMemberService(
  controller: NodeController,
): ServiceImpl<typeof MemberService> {
  const { members, stopping, waitToRead } = controller;
  const feed = createMemberFeed(controller);
  return {
    async list() {
      await waitToRead()?.catch(throwAsStatus);
      return { members: withStatus(members.list) };
    },
    watch: ({ heartbeat }, context) =>
      streamFeed(controller, feed('', context.signal), heartbeat, context, (member) => ({
        member,
        removed: member.removed,
      })),
    setTags({ tags }) {
      withStatus(() => {
        throwIfStopping(stopping);
        members.setTags(tags);
      });
      return {};
    },
  };
}
