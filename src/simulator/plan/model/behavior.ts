import { joinMessages, type Message, msg, setting } from '../../../base/errors/index.ts';
import { fingerprint } from '../../../base/plugins/hashes.ts';
import type { CodeOrigin } from '../../../base/plugins/registry.ts';
import type { LoadedStrategy } from '../../../strategies/index.ts';
import type { BehaviorOrigin } from '../../model/index.ts';
import type { LoadedProtocol } from '../../model/protocols/index.ts';
import { isTimedProtocol } from '../../model/protocols/timed-protocol.ts';
import {
  extractNodeSettings,
  hasNonDefaultBehavior,
  type SimulationSpec,
  withoutDefaults,
} from '../../model/settings.ts';
import type { SimulationCode } from './executions.ts';
import { specError } from './workload.ts';

/**
 * Returns the settings for non-default node behavior, such as a different protocol, a fan-out above 1, or nodes that
 * lose interest. Returns null if nodes behave in the default way, or if the protocol is a timed protocol.
 *
 * The result does not yet include the data for a learning strategy. That data depends on the graph and the execution,
 * and is added later.
 *
 * @throws GossipError `input` if the fields of the spec cannot be combined
 */
export function resolveBehavior(
  spec: SimulationSpec,
  loaded: LoadedProtocol,
  algorithm: LoadedStrategy,
): BehaviorOrigin | null {
  const { name, protocol } = loaded;
  if (isTimedProtocol(protocol)) return null;
  const { aggregate, schedule, start, clock, sources } = spec;
  const settings = extractNodeSettings(spec);
  const { fanOut, interest } = settings;
  const { aggregates, supports } = protocol;
  const atSource = setting({ start: 'source' });
  if (!aggregates.some((supported) => supported === aggregate)) {
    const possible = aggregates.map((supported) => setting({ aggregate: supported }));
    throw specError(
      'aggregate',
      msg`${setting({ protocol: name })} cannot compute the ${aggregate}: set ${joinMessages(possible, ' or ')}`,
    );
  }
  if (schedule === 'synchronous' && !supports.synchronous) {
    throw specError(
      'schedule',
      msg`protocol ${name} does not work with ${setting({ schedule })}: choose another schedule, such as ${setting({ schedule: 'shuffled' })}`,
    );
  }
  const mismatch = findProtocolMismatch({ algorithm, protocol: loaded });
  if (mismatch !== null) throw specError('protocol', mismatch);
  if (fanOut > 1 && !supports.fanOut) {
    throw specError(
      'fanOut',
      msg`protocol ${name} supports only one partner per turn: remove ${setting('fanOut')}`,
    );
  }
  if (clock !== undefined && schedule !== 'asynchronous') {
    throw specError(
      'clock',
      msg`${setting('clock')} applies only to the asynchronous schedule: add ${setting({ schedule: 'asynchronous' })}`,
    );
  }
  if (sources !== undefined && start !== 'source') {
    throw specError(
      'sources',
      msg`${setting('sources')} sets the number of initially informed nodes, so it applies only if a rumor starts at source nodes: add ${atSource}`,
    );
  }
  if (interest !== null) {
    const refuse = (problem: Message) =>
      specError('interest', msg`${setting('interest')} ${problem}`);
    if (!supports.interest)
      throw refuse(
        msg`does not work with the protocol ${name}: set ${setting('protocol')} to push-pull, push or pull`,
      );
    if (start !== 'source')
      throw refuse(msg`applies only to simulations that spread a rumor: add ${atSource}`);
    if (aggregate === 'mean') {
      throw refuse(
        msg`applies only to spreading a rumor, not to computing a mean: set ${setting({ aggregate: 'minimum' })}`,
      );
    }
  }
  const learns = algorithm.strategy.learning !== undefined;
  if (!learns && !hasNonDefaultBehavior(withoutDefaults(spec))) return null;
  return { protocol: toCodeOrigin(loaded), ...settings };
}

/**
 * Returns why an algorithm does not apply to an exchange protocol, or null if it does. A node that picks the highest
 * weight may never call a neighbor that keeps calling it. Unless both speak, values then cross that edge only one way.
 */
export function findProtocolMismatch({
  algorithm,
  protocol: { name, protocol },
}: SimulationCode): Message | null {
  if (algorithm.strategy.learning?.picks !== 'highest') return null;
  if (isTimedProtocol(protocol) || protocol.speakers === 'both') return null;
  return msg`${algorithm.name} needs exchanges in which both nodes send, because with ${name} some nodes may never get a value: use ${setting({ protocol: 'push-pull' })}, or an algorithm that draws its partners, such as default`;
}

/** Returns the name, file and hash that worker threads and hosts use to load the same protocol. */
export function toCodeOrigin({ name, file, sha256, imports }: LoadedProtocol): CodeOrigin {
  return { name, file: sha256 === null ? null : file, sha256: fingerprint({ sha256, imports }) };
}
