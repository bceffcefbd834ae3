import type { MessageInitShape } from '@bufbuild/protobuf';
import { Code, ConnectError, type HandlerContext, type ServiceImpl } from '@connectrpc/connect';
import { Gossip, type HistoryResponseSchema } from '../base/gen/gossip/gossip_pb.ts';
import { EntryService } from '../base/gen/gossip/v1/entries_pb.ts';
import { MemberService } from '../base/gen/gossip/v1/members_pb.ts';
import { NeighborService, NewsService } from '../base/gen/gossip/v1/node_pb.ts';
import { isName } from '../base/schema/index.ts';
import type { FetchSite } from '../server/http/connect/fetch.ts';
import { standardServices } from '../server/http/connect/standard-services.ts';
import { PEER_TOKEN_HEADER, tokensMatch } from '../server/token.ts';
import { adviseOnToken, MAX_SEALED_BYTES } from '../transport/transport.ts';
import { createGates } from './access/gates.ts';
import type { Audience } from './access/roles.ts';
import type { NodeController } from './controller/controller.ts';
import { nodeMetrics } from './controller/metrics.ts';
import { implementEntryService } from './entries/entry-service.ts';
import { implementMemberService } from './members/member-service.ts';
import { listMessageLimits, MAX_BATCH_BYTES } from './message-limits.ts';
import type { OpenedNode } from './open-node.ts';
import { createSavingOptions } from './saved/interceptors.ts';
import type { NodeSettings } from './settings.ts';
import { routeSteps } from './steps/routes.ts';
import { withStatus } from './steps/statuses.ts';

const SEALED_SIZE = { readMaxBytes: MAX_SEALED_BYTES };
/** By default, Connect drops an unknown field, so a `Put` with a `ttl` would succeed, and last forever. */
const STRICT_JSON = { jsonOptions: { ignoreUnknownFields: false } };

/**
 * Returns the services and endpoints of a node, which all of its entries serve: gossip.Gossip, gossip.v1.NodeService,
 * gossip.v1.NewsService, gossip.v1.EntryService, gossip.v1.MemberService, gossip.v1.StepService,
 * gossip.v1.NeighborService, health, reflection, /healthz, /readyz and /metrics.
 *
 * @param stop called for StopApplication; the response does not wait for the node to stop
 */
export function createNodeSite(
  opened: OpenedNode,
  stop: () => void,
  audience: Audience,
): FetchSite {
  const { controller, platform, settings } = opened;
  const { name, period, pathPrefix, allowOrigins = [] } = settings;

  const { requestGate, admitReader, admitOwner } = createGates(settings, audience);

  const { saving, reading } = createSavingOptions(opened);
  const { sized, admitNeighbor } =
    period === undefined
      ? { sized: {}, admitNeighbor: admitPlain }
      : { sized: SEALED_SIZE, admitNeighbor: requirePeerToken };

  /** The node is healthy before it is ready, and only its entries and members must wait. */
  async function isServing(service: string): Promise<boolean> {
    const waits = service === EntryService.typeName || service === MemberService.typeName;
    const problem = waits ? await controller.checkReadiness() : null;
    return (problem ?? controller.findFault()) === null;
  }

  return {
    routes(router) {
      routeSteps(router, opened, stop, audience);
      router.rpc(Gossip.method.history, () => readHistory(controller), { requestGate, ...reading });
      const guarded = { requestGate: admitOwner, ...saving };
      const readable = { requestGate: admitReader, ...reading, ...STRICT_JSON };
      router.service(NewsService, implementNewsService(controller), guarded);
      const batched = period === undefined ? {} : { readMaxBytes: MAX_BATCH_BYTES };
      const entries = implementEntryService(controller);
      router.service(EntryService, entries, readable);
      router.rpc(EntryService.method.delete, entries.delete, { ...guarded, ...STRICT_JSON });
      router.rpc(EntryService.method.put, entries.put, { ...guarded, ...sized, ...STRICT_JSON });
      router.rpc(EntryService.method.write, entries.write, {
        ...guarded,
        ...batched,
        ...STRICT_JSON,
      });
      const members = implementMemberService(controller);
      router.service(MemberService, members, readable);
      router.rpc(MemberService.method.setTags, members.setTags, {
        ...readable,
        requestGate: admitOwner,
      });
      router.service(NeighborService, implementNeighborService(opened), {
        requestGate: (context) => void admitNeighbor(settings, context),
        ...saving,
        ...sized,
      });
      standardServices(router, controller.stopping, isServing);
    },
    pages: {
      isServing: () => !controller.stopping.aborted,
      findFault: controller.findFault,
      probeReadiness: controller.checkReadiness,
      metrics: platform.formatMetrics?.(nodeMetrics(controller), { node: name }),
    },
    allowOrigins,
    pathPrefix,
    limits: listMessageLimits(settings),
  };
}

/** That is enough for sealed messages, which prove the token themselves. */
function requirePeerToken({ peerToken, nameOption }: NodeSettings): string {
  if (peerToken !== undefined) return peerToken;
  throw new ConnectError(
    `this node requires a token, but has none for exchanges over HTTP: give it and its neighbors the same ${nameOption('peerToken')}`,
    Code.PermissionDenied,
  );
}

function admitPlain(settings: NodeSettings, { requestHeader }: HandlerContext): void {
  if (settings.token === undefined && settings.peerToken === undefined) return;
  if (tokensMatch(requirePeerToken(settings), requestHeader.get(PEER_TOKEN_HEADER) ?? '')) return;
  throw new ConnectError(
    `the header ${PEER_TOKEN_HEADER} is missing or wrong: give this node and its neighbors the same ${settings.nameOption('peerToken')}`,
    Code.Unauthenticated,
  );
}

function implementNeighborService({
  transport,
  settings,
}: OpenedNode): ServiceImpl<typeof NeighborService> {
  return {
    exchange(message) {
      const reply = transport.receive(isName(message.name) ? message : null);
      // `unavailable` would be HTTP 503, which leaves open whether the node took part.
      if (reply === 'closed')
        throw new ConnectError('the node has stopped', Code.FailedPrecondition);
      if (reply !== null) return reply;
      if (settings.period === undefined && message.sealed === undefined)
        throw new ConnectError("an exchange needs a node's name and a value", Code.InvalidArgument);
      const problem = `refused a message without the token: ${adviseOnToken(settings.nameOption)}`;
      settings.log(problem);
      throw new ConnectError(problem, Code.Unauthenticated);
    },
  };
}

function implementNewsService({ offer }: NodeController): ServiceImpl<typeof NewsService> {
  return {
    offerValue({ value }) {
      if (value === undefined)
        throw new ConnectError(
          'value is missing: send one, as in {"value":-1}',
          Code.InvalidArgument,
        );
      return { value: withStatus(() => offer(value)) };
    },
  };
}

function readHistory({ node }: NodeController): MessageInitShape<typeof HistoryResponseSchema> {
  const values = node.history();
  const dropped = node.participations() + 1 - values.length;
  return {
    // The count is an int32, which a node on its own clock can outgrow.
    valueEntries: values.map((value, index) => ({
      participations: (dropped + index) % 2 ** 31,
      value,
    })),
  };
}
