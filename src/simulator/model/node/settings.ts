import type { CodeOrigin } from '../../../base/plugins/registry.ts';
import type { Graph } from '../../../graph/index.ts';
import type { BuiltinRule } from '../../../strategies/builtin-rules.ts';
import type { LearningOrigin } from '../../../strategies/learning-origin.ts';
import type { Learner } from '../../../strategies/partners/learner.ts';
import { type Protocol, PUSH_PULL } from '../protocols/index.ts';
import { extractNodeSettings, type NodeSettings } from '../settings.ts';

/** The serializable form of `BehaviorSettings`, for sending to threads and hosts. */
export interface BehaviorOrigin extends NodeSettings {
  readonly protocol: CodeOrigin;
  /** Absent if weights do not depend on exchanges. */
  readonly learning?: LearningOrigin;
}

/** The protocol, learning strategy and node settings of a simulation. The default is `PLAIN`. */
export interface BehaviorSettings extends NodeSettings {
  /** The serializable description from which the protocol and strategy code was loaded. */
  readonly origin: BehaviorOrigin;
  readonly protocol: Protocol;
  /** Creates the state of a strategy that learns from exchanges; null if weights do not depend on exchanges. */
  readonly createLearner: ((graph: Graph) => Learner) | null;
  /** Absent unless strategies/builtin-rules.ts lists the strategy. */
  readonly rule?: BuiltinRule;
}

/**
 * Whether partners send replies. A reply normally carries the partner's payload. In a push-only protocol, partners only
 * reply if nodes lose interest by the `feedback` rule. That reply tells the initiator whether the partner already knew
 * the rumor.
 */
export function hasReplies({
  protocol,
  interest,
}: Pick<BehaviorSettings, 'protocol' | 'interest'>): boolean {
  return protocol.speakers !== 'initiator' || interest?.after === 'feedback';
}

/** Whether nodes can stop spreading a rumor. A run then ends when no node spreads it, instead of when all agree. */
export function canStop({ interest, gamma }: Partial<NodeSettings> = {}): boolean {
  return Boolean(interest || gamma);
}

/** The plain exchange: push-pull with all node settings at their defaults. */
export const PLAIN: BehaviorSettings = {
  ...extractNodeSettings({}),
  origin: { protocol: { name: 'push-pull', file: null, sha256: null }, ...extractNodeSettings({}) },
  protocol: PUSH_PULL,
  createLearner: null,
};
