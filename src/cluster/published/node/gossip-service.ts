import type { ConnectRouter } from '@connectrpc/connect';
import { Gossip } from '../../../base/gen/gossip/gossip_pb.ts';
import type { PublishedHost } from './host.ts';

/**
 * Adds the published service gossip.Gossip of a node.
 *
 * @param stop called for StopApplication; the response does not wait for it
 */
export function gossipService(router: ConnectRouter, host: PublishedHost, stop: () => void): void {
  const { node } = host;
  router.service(Gossip, {
    async reset() {
      await host.reset();
      return {};
    },
    async gossip() {
      await host.gossip();
      return {};
    },
    history() {
      const valueEntries = node
        .history()
        .map((value, participations) => ({ participations, value }));
      return { valueEntries };
    },
    currentValue() {
      return { value: node.value() };
    },
    stopApplication() {
      stop();
      return {};
    },
  });
}
