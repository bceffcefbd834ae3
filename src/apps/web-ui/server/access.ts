import {
  createNameCheck,
  type GateRules,
  hasToken,
  isLocal,
  type NameSettings,
} from '../../../cluster/http/index.ts';
import { TOKEN_HEADER } from '../../../cluster/transport/token.ts';

/** The addresses of a server, and the token that it requires. */
export interface AccessSettings extends NameSettings {
  readonly publicUrls: readonly URL[];
  /**
   * The token that callers must send to start or cancel simulations, regardless of the address that they call from.
   * Null if the server has no token.
   */
  readonly token: string | null;
  /** The token that callers must send to act on node services, or null. It permits nothing else. */
  readonly stepToken: string | null;
}

/** Decides which requests are accepted, and who may start simulations. */
export interface Access extends GateRules {
  readonly mayStart: boolean;
  readonly needsToken: boolean;
  readonly needsStepToken: boolean;
}

const START = '/gossip.v1.SimulationService/StartSimulations';
const PREVIEW = '/gossip.v1.SimulationService/PreviewGraph';
const SEARCH = '/gossip.v1.BestService/StartSearch';
/** The methods that act on node services, and what messages call them. */
const NODE_METHODS = new Map([
  ['/gossip.v1.SimulationService/StepNodes', 'stepping the nodes'],
  ['/gossip.v1.ClusterService/SendNews', 'sending news'],
  ['/gossip.v1.ClusterService/StopNode', 'stopping a node'],
  ['/gossip.v1.ClusterService/RestartNode', 'restarting a node'],
]);
/** The methods that change simulations or parse files uploaded by the caller. */
const PRIVILEGED_METHODS = [
  START,
  PREVIEW,
  SEARCH,
  '/gossip.v1.SimulationService/CancelSimulation',
  '/gossip.v1.BestService/CancelSearch',
];
/** Maximum size of a request that starts simulations, in bytes. Such a request contains the user's files. */
export const MAX_START_REQUEST_BYTES = 64 * 2 ** 20;

/**
 * Creates the access rules. If the server has a token, only callers with that token may start simulations. If it has no
 * token and listens on the loopback address, all callers may start simulations. Otherwise, the server is read-only.
 */
export function createAccess(settings: AccessSettings): Access {
  const { token, stepToken } = settings;
  const local = isLocal(settings);
  const checkName = createNameCheck(settings);
  return {
    mayStart: local || token !== null,
    needsToken: token !== null,
    needsStepToken: stepToken !== null,
    judge(request, path) {
      const message = checkName(request, path);
      if (message !== null) return { code: 'permission_denied', message };
      // Whether anyone may call these can change, so their handlers decide that.
      if (NODE_METHODS.has(path)) {
        if (stepToken === null) return 'unauthenticated';
        if (hasToken(request, stepToken)) return 'authenticated';
        return {
          code: 'unauthenticated',
          message: `${NODE_METHODS.get(path)} requires the token of this server: send it in the header ${TOKEN_HEADER}`,
        };
      }
      if (token === null) {
        if (local || !PRIVILEGED_METHODS.includes(path)) return 'unauthenticated';
        return {
          code: 'permission_denied',
          message:
            'this server is read-only; to let callers with a token start simulations, run gossip serve --allow-start',
        };
      }
      if (hasToken(request, token)) return 'authenticated';
      if (!PRIVILEGED_METHODS.includes(path)) return 'unauthenticated';
      return {
        code: 'unauthenticated',
        message: `starting and canceling simulations require the token of this server: send it in the header ${TOKEN_HEADER}`,
      };
    },
    methods: { [START]: 'large message', [PREVIEW]: 'large message', [SEARCH]: 'large message' },
    largest: MAX_START_REQUEST_BYTES,
  };
}
