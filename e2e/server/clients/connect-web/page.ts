// The page that e2e/server/clients/connect-web/check.ts opens with ?protocol=…&host=…&token=…&last=…. It reads the host's values,
// watches until the host stops, and reads the values again after the round `last`. It prints everything to the console,
// one line of JSON each. node-service.ts opens it without `last`, and then it has a node service exchange once, or with
// `offer`, offers it that value.
import { ConnectError, createClient } from '@connectrpc/connect';
import { createConnectTransport, createGrpcWebTransport } from '@connectrpc/connect-web';
import {
  Gossip,
  HostService,
  type host,
  NewsService,
  NodeService,
} from '../../../../src/apps/library/client.ts';

/** A line of output. */
export type Said =
  | { readonly call: 'Values'; readonly nodes: readonly Seen[] }
  | { readonly call: 'Watch'; readonly round: number; readonly nodes: readonly Seen[] }
  | { readonly call: 'Watch'; readonly delivered: number; readonly isOver: boolean }
  | { readonly call: 'Watch'; readonly ended: true }
  | { readonly call: 'InspectNode'; readonly history?: readonly number[] }
  | { readonly call: 'OfferValue'; readonly value?: number }
  | { readonly call: 'Values' | 'Watch' | 'InspectNode' | 'OfferValue'; readonly error: string };

/** A node as the page receives it. */
export interface Seen {
  readonly value: number;
  readonly participations: number;
}

const TRANSPORTS = { Connect: createConnectTransport, 'gRPC-web': createGrpcWebTransport };

const { location } = globalThis as unknown as { location: { href: string } };
const asked = new URL(location.href).searchParams;
const createTransport = TRANSPORTS[asked.get('protocol') as keyof typeof TRANSPORTS];
const transport = createTransport({ baseUrl: asked.get('host')! });
const client = createClient(HostService, transport);
const token = asked.get('token');
const headers = {
  ...(token && { 'gossip-token': token }),
  traceparent: '00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01',
};
if (asked.has('last')) {
  await values();
  await watch(Number(asked.get('last')));
} else if (asked.has('offer')) await offer(Number(asked.get('offer')));
else await exchange();

async function offer(value: number): Promise<void> {
  try {
    const kept = await createClient(NewsService, transport).offerValue({ value }, { headers });
    say({ call: 'OfferValue', value: kept.value });
  } catch (error) {
    say({ call: 'OfferValue', error: ConnectError.from(error).message });
  }
}

async function exchange(): Promise<void> {
  try {
    await createClient(Gossip, transport).gossip({}, { headers });
    const { node } = await createClient(NodeService, transport).inspectNode({}, { headers });
    say({ call: 'InspectNode', history: node?.history });
  } catch (error) {
    say({ call: 'InspectNode', error: ConnectError.from(error).message });
  }
}

async function values(): Promise<void> {
  try {
    const { nodes } = await client.values({}, { headers });
    say({ call: 'Values', nodes: nodes.map(seen) });
  } catch (error) {
    say({ call: 'Values', error: ConnectError.from(error).message });
  }
}

async function watch(last: number): Promise<void> {
  try {
    for await (const { round, nodes, live } of client.watch({}, { headers })) {
      if (live) say({ call: 'Watch', delivered: live.delivered, isOver: live.isOver });
      else say({ call: 'Watch', round, nodes: nodes.map(seen) });
      if (round === last) await values();
    }
    say({ call: 'Watch', ended: true });
  } catch (error) {
    say({ call: 'Watch', error: ConnectError.from(error).message });
  }
}

function seen({ value, participations }: host.NodeValue): Seen {
  return { value, participations };
}

function say(said: Said): void {
  console.log(JSON.stringify(said));
}
