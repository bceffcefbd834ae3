import type { HandlerContext } from '@connectrpc/connect';
import type { NodeController } from '../controller/controller.ts';
import { throwAsStatus } from '../steps/statuses.ts';

/** Yields the responses of a `Watch` once the node is ready. Callers that ask for no heartbeat would take it for a change. */
export async function* streamFeed<Item, Response>(
  { waitToRead }: NodeController,
  items: AsyncIterable<Item | 'synced' | 'heartbeat'>,
  wantsHeartbeat: boolean,
  { responseHeader }: HandlerContext,
  toResponse: (item: Item) => Response,
): AsyncGenerator<Response | { synced: true } | { heartbeat: true }> {
  // By default, nginx holds a response back until a buffer is full.
  responseHeader.set('x-accel-buffering', 'no');
  try {
    await waitToRead();
    for await (const item of items) {
      if (item === 'synced') yield { synced: true };
      else if (item !== 'heartbeat') yield toResponse(item);
      else if (wantsHeartbeat) yield { heartbeat: true };
    }
  } catch (error) {
    throwAsStatus(error);
  }
}
