import { createClient } from '@connectrpc/connect';
import { createConnectTransport } from '@connectrpc/connect-node';
import { type Member, MemberService } from '../../../base/gen/gossip/v1/members_pb.ts';
import { type ConnectedNode, SHORT_DEADLINE } from '../../../node/client.ts';
import { type Identity, MAX_MESSAGE_BYTES } from '../../../server/caller.ts';
import { parseEndpoint, toBaseUrl } from '../../../server/endpoint.ts';
import { createAgent } from '../../../server/http/agent.ts';
import { TOKEN_HEADER } from '../../../server/token.ts';

/**
 * Returns the members that are not alive, or none if the node does not tell: MemberService admits fewer callers than
 * InspectNode, and waits until a new node is ready.
 */
export async function listNotAlive(
  { address, state }: ConnectedNode,
  { token, credentials }: Identity,
): Promise<Member[]> {
  const { alive, ...others } = state.clock?.memberStatuses ?? {};
  if (!Object.values(others).some(Boolean)) return [];
  const endpoint = parseEndpoint(address);
  const agent = createAgent(endpoint, credentials);
  // Every node speaks this, also a fetch handler. Deno fails on the empty write of a binary request over TLS.
  const transport = createConnectTransport({
    baseUrl: toBaseUrl(endpoint, credentials),
    readMaxBytes: MAX_MESSAGE_BYTES,
    httpVersion: '1.1',
    useBinaryFormat: false,
    nodeOptions: { agent },
  });
  const headers = token ? { [TOKEN_HEADER]: token } : undefined;
  const options = { headers, timeoutMs: SHORT_DEADLINE };
  try {
    const { members } = await createClient(MemberService, transport).list({}, options);
    return members.filter(({ status }) => status !== 'alive');
  } catch {
    return [];
  } finally {
    agent.destroy();
  }
}
