import flowUpdating from './builtin/flow-updating.ts';
import pull from './builtin/pull.ts';
import push from './builtin/push.ts';
import pushPull from './builtin/push-pull.ts';
import pushSum from './builtin/push-sum.ts';
import type { Protocol } from './protocol.ts';

/** The built-in protocols by name, the default first. */
export const BUILTIN_PROTOCOLS = {
  'push-pull': pushPull,
  push,
  pull,
  'push-sum': pushSum,
  'flow-updating': flowUpdating,
} as const satisfies Readonly<Record<string, Protocol>>;

/** The default protocol. */
export const PUSH_PULL: Protocol = pushPull;

/** Whether nodes converge to the exact mean with this protocol. Custom protocols are assumed to do so. */
export function findsMean(protocol = 'push-pull'): boolean {
  const builtIn: Readonly<Record<string, Protocol>> = BUILTIN_PROTOCOLS;
  return !Object.hasOwn(builtIn, protocol) || builtIn[protocol].keepsMean === true;
}
