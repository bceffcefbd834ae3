import { getHeapStatistics } from 'node:v8';
import { isLoopback } from '../../server/address.ts';
import {
  createNameCheck,
  type GateRules,
  hasToken,
  type NameSettings,
} from '../../server/http/index.ts';
import { TOKEN_HEADER } from '../../server/token.ts';

const SERVICE = '/gossip.v1.HostService/';
/** The maximum size of a request, in bytes. It is large enough for a weighted graph with a million edges. */
const MAX_REQUEST_BYTES = 256 * 2 ** 20;
/** The factor by which a decoded graph in memory can be larger than its encoded message. */
const EXPANSION_FACTOR = 8;

/** The maximum size of a Configure request in bytes, limited so that the decoded request fits in the heap. */
export const MAX_CONFIGURE_BYTES = Math.min(
  MAX_REQUEST_BYTES,
  Math.floor(getHeapStatistics().heap_size_limit / EXPANSION_FACTOR),
);

/** The settings that determine who owns a host, and may therefore control it. */
export interface HostOwner extends NameSettings {
  /** The owner's token, or an empty string if none is required. */
  readonly token: string;
  /**
   * Whether callers must present a runner certificate. If there is no token, that certificate alone makes a caller an
   * owner.
   */
  readonly certified: boolean;
}

/** Returns the access rules of a host. Only its owner may control it. Other callers may only check its health. */
export function hostRules(owner: HostOwner): GateRules {
  const { host, token, certified, allowOrigins = [] } = owner;
  const findNameProblem = createNameCheck(owner);
  return {
    certified,
    judge(request, path) {
      const { origin } = request.headers;
      // In a network, runners and allowed pages may know a host by any name, such as that of a Kubernetes Service.
      const mayUseAnyName =
        !isLoopback(host) && (origin === undefined || allowOrigins.includes(origin));
      const message = mayUseAnyName ? null : findNameProblem(request, path);
      if (message !== null) return { code: 'permission_denied', message };
      if (token !== '' && hasToken(request, token)) return 'authenticated';
      if (token === '' || !path.startsWith(SERVICE))
        return certified ? 'authenticated' : 'unauthenticated';
      return {
        code: 'unauthenticated',
        message: `this host requires its owner's token: send it in the header ${TOKEN_HEADER}`,
      };
    },
    // Reset requests are large too, because they carry one start value per node.
    methods: {
      [`${SERVICE}Configure`]: 'large message',
      [`${SERVICE}Reset`]: 'large message',
      [`${SERVICE}PlayEach`]: 'stream',
      [`${SERVICE}PlayLive`]: 'stream',
    },
    largest: MAX_CONFIGURE_BYTES,
  };
}
