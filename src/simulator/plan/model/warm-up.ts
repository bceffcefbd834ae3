/** Determines where the setting `warmUp` has an effect. */
import { msg, setting } from '../../../base/errors/index.ts';
import { microseconds } from '../../../base/schema/units.ts';
import type { LoadedProtocol } from '../../model/protocols/index.ts';
import { isMembership, isTimedProtocol } from '../../model/protocols/timed-protocol.ts';
import { TIMED_PROTOCOLS } from '../../model/protocols/timed-protocols.ts';
import type { SimulationSpec } from '../../model/settings.ts';
import { specError } from './workload.ts';

/** Whether nodes are known to do nothing in a warm-up. A custom timed protocol may use one without declaring it. */
export function isIdleInWarmUp(protocol: LoadedProtocol['protocol']): boolean {
  if (!isTimedProtocol(protocol)) return true;
  const isBuiltIn = Object.values(TIMED_PROTOCOLS).includes(protocol);
  return isBuiltIn && !isMembership(protocol) && protocol.warmUp === undefined;
}

/** Throws GossipError `input` if a warm-up would do nothing. That of a live run lets the hosts' timers settle. */
export function rejectIdleWarmUp(
  { warmUp = '0ms', live }: SimulationSpec,
  { name, protocol }: LoadedProtocol,
): void {
  if (live || microseconds(warmUp) === 0 || !isIdleInWarmUp(protocol)) return;
  const fix = isTimedProtocol(protocol)
    ? 'remove it'
    : msg`remove it, or for a cluster that is already running, simulate in rounds, with ${setting({ runningFor: 40 })} and without timed settings such as ${setting('latency')}`;
  throw specError(
    'warmUp',
    msg`${setting('warmUp')} would do nothing, because nodes of ${name} are idle during it: ${fix}`,
  );
}
