import { type Client, createClient, type Transport } from '@connectrpc/connect';
import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import { SimulationService } from '../../../../base/gen/gossip/v1/simulation_pb.ts';

/** The web UI's RPC client. It calls a server over gRPC-web or, in an exported page, handlers in the browser. */
export type SimulationClient = Client<typeof SimulationService>;

/** Creates the web UI's RPC client. */
export function createSimulationClient(transport: Transport): SimulationClient {
  return createClient(SimulationService, transport);
}

const ClientContext = createContext<SimulationClient | null>(null);

/** Provides the client to all components below it. */
export const ClientProvider = ClientContext.Provider;

/** Returns the web UI's RPC client. */
export function useClient(): SimulationClient {
  const client = useContext(ClientContext);
  if (client === null) throw new Error('useClient needs a ClientProvider above the component');
  return client;
}
