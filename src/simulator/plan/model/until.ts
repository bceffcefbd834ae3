import { fieldError, joinMessages, msg, setting } from '../../../base/errors/index.ts';
import type { Graph } from '../../../graph/index.ts';
import type { Until } from '../../model/index.ts';
import { canStop } from '../../model/node/settings.ts';
import { SETTINGS, type SimulationSpec } from '../../model/settings.ts';
import { getComponents } from '../../networks/connected-graph.ts';

/**
 * Returns the condition that ends a run. Null means the default: all running nodes agree.
 *
 * @throws GossipError `input` if the fields cannot be combined
 */
export function resolveUntil({
  until = {},
  interest,
  gamma,
  maxRounds = SETTINGS.maxRounds.assumed,
}: Pick<SimulationSpec, 'until' | 'interest' | 'gamma' | 'maxRounds'>): Until | null {
  const { among = 'up', rounds = 1, coverage, fixed } = until;
  const given = Object.entries(until).filter(([, value]) => value !== undefined);
  if (given.length > 0 && canStop({ interest, gamma })) {
    throw fieldError(
      'until',
      interest
        ? msg`with ${setting('interest')}, a run always ends when no node spreads the rumor: remove one of the two`
        : msg`a run of sir or cascade always ends when no node spreads the rumor: remove ${setting('until')}`,
    );
  }
  if ((coverage ?? fixed) !== undefined && given.length > 1) {
    const names = given.map(([name]) => setting(`until.${name}`));
    throw fieldError(
      'until',
      msg`${joinMessages(names, ' and ')} cannot be combined: keep only one of them`,
    );
  }
  if (fixed !== undefined && fixed > maxRounds) {
    throw fieldError(
      'until.fixed',
      msg`${setting('maxRounds')} stops runs after ${maxRounds} rounds, before round ${fixed}: set ${setting({ maxRounds: fixed })}`,
    );
  }
  if (coverage !== undefined) return { kind: 'coverage', share: coverage };
  if (fixed !== undefined) return { kind: 'rounds', rounds: fixed };
  return among === 'up' && rounds === 1 ? null : { kind: 'agreement', among, rounds };
}

/** Checks whether a graph's nodes can be permanently cut off from each other in runs that have no fixed end. */
export function canBeCutOff(spec: SimulationSpec, graph: Graph): boolean {
  // With `gamma`, every active node stops in the end, even if it is cut off.
  if (spec.until?.fixed !== undefined || spec.gamma) return false;
  const crash = spec.faults?.crash;
  return (crash !== undefined && crash.recover === undefined) || getComponents(graph).count > 1;
}

/** Returns a phrase that describes when runs end, such as "until all nodes agree". */
export function describeEnd(spec: Parameters<typeof describeGoal>[0], endsCutOff = false): string {
  if (!endsCutOff) return describeGoal(spec);
  const cutOff = spec.interest ? 'only nodes that are cut off do' : 'no value can change';
  return `${describeGoal(spec)}, or until ${cutOff}`;
}

function describeGoal({
  until = {},
  interest,
  beta,
  gamma,
  faults,
}: Pick<SimulationSpec, 'until' | 'interest' | 'beta' | 'gamma' | 'faults'>): string {
  const { among = 'up', rounds = 1, coverage, fixed } = until;
  if (gamma) return 'until no node is active';
  if (interest !== undefined) return 'until no node spreads the rumor';
  if (coverage !== undefined) return `until ${100 * coverage} % of the nodes hold the final value`;
  if (fixed !== undefined) return `until the fixed end after round ${fixed}`;
  const awaited = beta === undefined ? 'all nodes that are up' : 'all surviving nodes';
  const who = among === 'up' && faults !== undefined ? awaited : 'all nodes';
  return `until ${who} agree${rounds === 1 ? '' : ` for ${rounds} rounds in a row`}`;
}
