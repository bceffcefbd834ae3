import {
  createNameCheck,
  type GateRules,
  HEALTH_PATHS,
  hasToken,
  isLocal,
  isProxied,
  type NameSettings,
} from '../../../server/http/index.ts';
import { TOKEN_HEADER } from '../../../server/token.ts';
import { MAX_SEALED_BYTES } from '../../../transport/transport.ts';

/** The addresses of a server, the token that it requires, and what it allows. */
export interface AccessSettings extends NameSettings {
  readonly publicUrls: readonly URL[];
  /** The token that every call must send, except for health checks and /metrics. Null if the server has none. */
  readonly token: string | null;
  /** Whether callers from other machines may start and cancel simulations, if they have the token. */
  readonly allowStart: boolean;
}

/** Decides which requests are accepted, and who may start simulations. */
export interface Access extends GateRules {
  /** Whether an admitted caller may start simulations. `hasHeader` says whether its request has a header. */
  mayStart(hasHeader: (name: string) => boolean): boolean;
  readonly needsToken: boolean;
}

const START = '/gossip.v1.SimulationService/StartSimulations';
const PREVIEW = '/gossip.v1.SimulationService/PreviewGraph';
const SEARCH = '/gossip.v1.BestService/StartSearch';
const SEND_NEWS = '/gossip.v1.ClusterService/SendNews';
/** The methods that change simulations or parse files uploaded by the caller. */
const PRIVILEGED_METHODS = [
  START,
  PREVIEW,
  SEARCH,
  '/gossip.v1.SimulationService/CancelSimulation',
  '/gossip.v1.BestService/CancelSearch',
  '/gossip.v1.BestService/RestartSearch',
];
/** Maximum size of a request that starts simulations, in bytes. Such a request contains the user's files. */
export const MAX_START_REQUEST_BYTES = 64 * 2 ** 20;

/** The paths that need no token. */
const OPEN_PATHS = [...HEALTH_PATHS, '/metrics'];

/**
 * Creates the access rules. If the server has a token, every call needs it. Callers on this machine may start
 * simulations, and others only with `allowStart`. The handlers decide who may act on node services, which can change.
 *
 * @param isStaticFile whether a path is a file of the web UI, which has no data and must load to ask for the token
 */
export function createAccess(
  settings: AccessSettings,
  isStaticFile: (path: string) => boolean = () => false,
): Access {
  const { token, allowStart } = settings;
  const local = isLocal(settings);
  const checkName = createNameCheck(settings);
  const mayStart: Access['mayStart'] = (hasHeader) =>
    (allowStart && token !== null) || (local && !isProxied(hasHeader));
  return {
    mayStart,
    needsToken: token !== null,
    judge(request, path) {
      const message = checkName(request, path);
      if (message !== null) return { code: 'permission_denied', message };
      const isAuthenticated = token !== null && hasToken(request, token);
      if (token !== null && !isAuthenticated && !OPEN_PATHS.includes(path) && !isStaticFile(path)) {
        return {
          code: 'unauthenticated',
          message: `this server requires its token: send it in the header ${TOKEN_HEADER}`,
        };
      }
      const hasHeader = (name: string): boolean => name in request.headers;
      if (path === SEND_NEWS && token === null && isProxied(hasHeader)) {
        return {
          code: 'permission_denied',
          message:
            'news cannot be undone, so it needs a token behind a proxy: run gossip serve with GOSSIP_TOKEN',
        };
      }
      if (PRIVILEGED_METHODS.includes(path) && !mayStart(hasHeader)) {
        return {
          code: 'permission_denied',
          message:
            'this server is read-only; to let callers with a token start simulations, run gossip serve --allow-start',
        };
      }
      return isAuthenticated ? 'authenticated' : 'unauthenticated';
    },
    methods: { [START]: 'large message', [PREVIEW]: 'large message', [SEARCH]: 'large message' },
    largest: MAX_START_REQUEST_BYTES,
    limits: { '/gossip.v1.ClusterService/PutEntry': MAX_SEALED_BYTES },
  };
}
