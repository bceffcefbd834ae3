import { Gossip } from '../../../base/gen/gossip/gossip_pb.ts';
import { createCaller, type Unary } from '../../host/client/index.ts';

type Methods = typeof Gossip.method;

/** A client of a node with the service gossip.Gossip. Calls throw GossipError `failed` with the node and its address. */
export interface PublishedClient {
  readonly name: string;
  readonly number: number;
  readonly reset: Unary<Methods['reset']>;
  readonly gossip: Unary<Methods['gossip']>;
  readonly history: Unary<Methods['history']>;
  readonly currentValue: Unary<Methods['currentValue']>;
  readonly stopApplication: Unary<Methods['stopApplication']>;
  /** Cancels current calls, and closes the connection. */
  close(): void;
}

/** Creates a client of the node at "host:port". The deadline of each call is in milliseconds. */
export function createPublishedClient(
  { name, number }: { name: string; number: number },
  address: string,
  deadline: number,
): PublishedClient {
  const whom = `node ${number} (${name} at ${address})`;
  const { unary, close } = createCaller(address, { whom, deadline });
  const { reset, gossip, history, currentValue, stopApplication } = Gossip.method;
  return {
    name,
    number,
    reset: unary(reset),
    gossip: unary(gossip),
    history: unary(history),
    currentValue: unary(currentValue),
    stopApplication: unary(stopApplication),
    close,
  };
}
