import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import type { GetServerResponse } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { PENDING, type RequestState } from './use-request.ts';

const ServerContext = createContext<RequestState<GetServerResponse>>(PENDING);

/** Provides the GetServer response to all components below it. */
export const ServerProvider = ServerContext.Provider;

/** Returns the response of GetServer, which is requested again after an outage. */
export function useServer(): RequestState<GetServerResponse> {
  return useContext(ServerContext);
}
