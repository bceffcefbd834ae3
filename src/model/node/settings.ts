import type { Graph } from '../../graph/index.ts';
import type { Learner } from '../partners/learner.ts';
import { type Protocol, PUSH_PULL } from '../protocols/index.ts';
import type { Interest } from './interest.ts';

/** A strategy that learns from exchanges, as data that can be sent to threads and hosts. */
export interface LearningOrigin {
  readonly strategy: {
    readonly name: string;
    /** Path and SHA-256 of a custom strategy's file; null for a built-in one. */
    readonly file: string | null;
    readonly sha256: string | null;
  };
  readonly parameters: Readonly<Record<string, number | string>>;
  /**
   * The measures of neighbors that it reads, by name, each with an entry per slot (position in the graph's `neighbors`).
   */
  readonly measures: Readonly<Record<string, Float64Array>>;
  /** The same for the numeric node attributes that it reads. */
  readonly attributes: Readonly<Record<string, Float64Array>>;
  /** The number of each node in the graph's file; null if node i has the number i. */
  readonly numbers: Float64Array | null;
}

/** Maximum number of partners per turn. */
export const MOST_PARTNERS = 1000;

/** What nodes do beyond the plain exchange, as data that can be sent to threads and hosts. */
export interface BehaviorOrigin {
  readonly protocol: {
    readonly name: string;
    /** Path and SHA-256 of a custom protocol's file; null for a built-in one. */
    readonly file: string | null;
    readonly sha256: string | null;
  };
  readonly fanOut: number;
  readonly interest: Interest | null;
  /** Absent if weights do not depend on exchanges. */
  readonly learning?: LearningOrigin;
}

/** What nodes do beyond the plain exchange: push-pull with one partner per turn, for which engine/ has fast loops. */
export interface BehaviorSettings {
  /** The data from which the following was loaded. */
  readonly origin: BehaviorOrigin;
  readonly protocol: Protocol;
  /** Number of partners per turn, from 1 to MOST_PARTNERS. */
  readonly fanOut: number;
  /** When nodes that spread a rumor lose interest; null: never. */
  readonly interest: Interest | null;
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
  origin: {
    protocol: { name: 'push-pull', file: null, sha256: null },
    fanOut: 1,
    interest: null,
  },
  protocol: PUSH_PULL,
  fanOut: 1,
  interest: null,
  createLearner: null,
};
