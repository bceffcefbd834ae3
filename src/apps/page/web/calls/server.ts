import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import type { GetServerResponse } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import type { Answer } from './use-request.ts';

const NOTHING: Answer<GetServerResponse> = {
  value: undefined,
  error: undefined,
  cause: undefined,
  asking: true,
};

const Described = createContext(NOTHING);

/** Provides the server's description to all components below it. */
export const ServerProvider = Described.Provider;

/** Returns the response of GetServer, which is requested again after an outage. */
export function useServer(): Answer<GetServerResponse> {
  return useContext(Described);
}
