import { inputError, msg, setting } from '../../base/errors/index.ts';
import { isMembership } from '../model/protocols/timed-protocol.ts';
import type { SimulationPlan } from '../plan/plan.ts';
import type { Property } from './properties.ts';

/** Throws GossipError `input` if the runs of a simulation cannot be checked for a property. */
export function requireCheckable(
  { spec, protocol: { name, protocol, file, isExecutable }, timedKind }: SimulationPlan,
  property: Property,
): void {
  const check = setting({ check: property });
  if (!timedKind?.isBroadcast) {
    throw inputError(
      msg`${check} needs a broadcast or membership protocol, but ${name} is an exchange protocol: choose one that gossip protocols lists as such`,
    );
  }
  if (isExecutable) {
    throw inputError(
      `${file} is an executable, so it runs only in real time, and its runs cannot be repeated or checked: build the program as a .wasm module`,
    );
  }
  if (spec.live)
    throw inputError(msg`${check} needs runs that can be repeated: remove ${setting('live')}`);
  if (property === 'views' && !isMembership(protocol)) {
    throw inputError(
      msg`${check} needs a membership protocol, but ${name} has no views: use ${setting({ check: 'delivery' })} or ${setting({ check: 'recovery' })}`,
    );
  }
  if (property !== 'views' && spec.items === 0)
    throw inputError(msg`${check} needs items: add ${setting({ items: 1 })}`);
}
