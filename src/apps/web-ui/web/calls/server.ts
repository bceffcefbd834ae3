import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import type { GetServerResponse } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { PENDING, type RequestState } from './use-request.ts';

const ServerContext = createContext<RequestState<GetServerResponse>>(PENDING);

/** Provides the GetServer response to all components below it. */
export const ServerProvider = ServerContext.Provider;

/**
 * Returns the response of the RPC GetServer. The request is repeated after the connection to the server has been lost
 * and restored.
 */
export function useServer(): RequestState<GetServerResponse> {
  return useContext(ServerContext);
}
