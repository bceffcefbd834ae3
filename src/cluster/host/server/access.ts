import { getHeapStatistics } from 'node:v8';
import {
  createNameCheck,
  type GateRules,
  type NameSettings,
  showsToken,
} from '../../http/index.ts';
import { TOKEN_HEADER } from '../../transport/token.ts';

const SERVICE = '/gossip.v1.HostService/';
/** Large enough for a graph with a million edges and weights, in bytes. */
const LARGEST = 256 * 2 ** 20;
/** How many times larger a graph can be in memory than in a message. */
const UNPACKED = 8;

/** Maximum size of a Configure request in bytes: its content must fit into memory. */
export const LARGEST_CONFIGURE = Math.min(
  LARGEST,
  Math.floor(getHeapStatistics().heap_size_limit / UNPACKED),
);

/** The owner of a host, who may control it. */
export interface HostOwner extends NameSettings {
  /** The owner's token; empty: none. */
  readonly token: string;
  /** Whether callers must show the certificate of a runner. Without a token, that makes them owners. */
  readonly certified: boolean;
}

/** Returns the access rules of a host: only its owner may control it, others may only check its health. */
export function hostRules(owner: HostOwner): GateRules {
  const { token, certified } = owner;
  const misnamed = createNameCheck(owner);
  return {
    certified,
    judge(request, path) {
      const message = misnamed(request, path);
      if (message !== null) return { code: 'permission_denied', message };
      if (token !== '' && showsToken(request, token)) return 'authenticated';
      if (token === '' || !path.startsWith(SERVICE))
        return certified ? 'authenticated' : 'unauthenticated';
      return {
        code: 'unauthenticated',
        message: `this host requires its owner's token: send it in the header ${TOKEN_HEADER}`,
      };
    },
    // Runs begin with one value per node.
    methods: {
      [`${SERVICE}Configure`]: 'large message',
      [`${SERVICE}Reset`]: 'large message',
      [`${SERVICE}PlayEach`]: 'stream',
      [`${SERVICE}PlayLive`]: 'stream',
    },
    largest: LARGEST_CONFIGURE,
  };
}
