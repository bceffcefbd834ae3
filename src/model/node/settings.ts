import type { CodeOrigin } from '../../base/plugins/registry.ts';
import type { Graph } from '../../graph/index.ts';
import type { Learner } from '../partners/learner.ts';
import { type Protocol, PUSH_PULL } from '../protocols/index.ts';
import { type NodeSettings, nodeSettingsOf } from '../settings.ts';

/** A strategy that learns from exchanges, as data that can be sent to threads and hosts. */
export interface LearningOrigin {
  readonly strategy: CodeOrigin;
  readonly parameters: Readonly<Record<string, number | string>>;
  /**
   * The measures of neighbors that it reads, by name, each with an entry per slot (position in the graph's `neighbors`).
   */
  readonly measures: Readonly<Record<string, Float64Array>>;
  /** The same for the numeric node attributes that it reads. */
  readonly attributes: Readonly<Record<string, Float64Array>>;
  /** The same for the edge attributes that it reads; absent: none. */
  readonly edgeAttributes?: Readonly<Record<string, Float64Array>>;
  /** The number of each node in the graph's file; null if node i has the number i. */
  readonly numbers: Float64Array | null;
}

/** What nodes do beyond the plain exchange, as data that can be sent to threads and hosts. */
export interface BehaviorOrigin extends NodeSettings {
  readonly protocol: CodeOrigin;
  /** Absent if weights do not depend on exchanges. */
  readonly learning?: LearningOrigin;
}

/** What nodes do beyond the plain exchange, which is push-pull with the defaults of all settings of nodes. */
export interface BehaviorSettings extends NodeSettings {
  /** The data from which the code was loaded. */
  readonly origin: BehaviorOrigin;
  readonly protocol: Protocol;
  /** Creates the state of a strategy that learns from exchanges; null if weights do not depend on them. */
  readonly createLearner: ((graph: Graph) => Learner) | null;
}

/** Checks whether partners send replies: what they say, or an acknowledgment from which initiators learn what they knew. */
export function hasReplies({
  protocol,
  interest,
}: Pick<BehaviorSettings, 'protocol' | 'interest'>): boolean {
  return protocol.speakers !== 'initiator' || interest?.after === 'feedback';
}

/** The plain exchange. */
export const PLAIN: BehaviorSettings = {
  ...nodeSettingsOf({}),
  origin: { protocol: { name: 'push-pull', file: null, sha256: null }, ...nodeSettingsOf({}) },
  protocol: PUSH_PULL,
  createLearner: null,
};
