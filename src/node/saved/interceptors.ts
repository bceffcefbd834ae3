import {
  Code,
  ConnectError,
  type ConnectRouterOptions,
  type Interceptor,
} from '@connectrpc/connect';
import type { OpenedNode } from '../open-node.ts';

type Options = Pick<ConnectRouterOptions, 'interceptors'>;

/** Returns the options of the methods that change a node, and of those that read it. */
export function createSavingOptions({
  controller,
  settings,
}: OpenedNode): Record<'saving' | 'reading', Options> {
  // A caller must not see a state that the end of the isolate could undo.
  const saveBeforeResponse: Interceptor = (next) => (request) =>
    next(request).finally(async () => {
      const problem = await controller.save();
      if (problem !== null) throw new ConnectError(problem, Code.Unavailable);
    });
  // Even an empty list would replace the server's interceptors.
  const saving = controller.hasStorage ? { interceptors: [saveBeforeResponse] } : {};
  // A node with a period has no run to repeat, so its reads need not wait for a storage that may hang.
  return { saving, reading: settings.period === undefined ? saving : {} };
}
