import { Code, ConnectError, type HandlerContext } from '@connectrpc/connect';
import { TOKEN_HEADER } from '../../server/token.ts';
import type { NodeSettings } from '../settings.ts';
import { type Audience, findRole, type Role } from './roles.ts';

/** Returns the gates of a run, which is open to anyone without a token, of reading entries and members, and of the rest. */
export function createGates(
  settings: NodeSettings,
  audience: Audience,
): Record<'requestGate' | 'admitReader' | 'admitOwner', (context: HandlerContext) => void> {
  const { token, nameOption } = settings;

  function admit({ requestHeader, method }: HandlerContext, ...admitted: Role[]): void {
    const role = findRole(settings, audience, (name) => requestHeader.get(name) ?? undefined);
    if (admitted.includes(role)) return;
    if (role === 'reader')
      throw new ConnectError(
        `${nameOption('readToken')} only lets a caller read entries and members: for ${method.name}, send ${nameOption('token')}`,
        Code.PermissionDenied,
      );
    if (token !== undefined)
      throw new ConnectError(
        `this node requires its token: send it in the header ${TOKEN_HEADER}`,
        Code.Unauthenticated,
      );
    throw new ConnectError(
      `other machines may reach this node, so ${method.name} needs a token: start the node with ${nameOption('token')}, and send that in the header ${TOKEN_HEADER}`,
      Code.PermissionDenied,
    );
  }

  const admitOwner = (context: HandlerContext) => admit(context, 'owner');
  return {
    requestGate: token === undefined ? () => {} : admitOwner,
    admitReader: (context: HandlerContext) => admit(context, 'owner', 'reader'),
    admitOwner,
  };
}
