import type { Protocol } from '../protocols/index.ts';
import type { Strategy } from '../strategies/index.ts';
import { createLearnerOf } from '../strategies/learner.ts';
import type { BehaviorOrigin, BehaviorSettings, CodeOrigin } from './settings.ts';

/**
 * Loads the code that nodes run. Each place where nodes live has one: createCodeOfPlan for the thread that planned the
 * simulation, codeOfFiles for its other threads, and openCode for other processes.
 */
export interface NodeCode {
  /** Throws GossipError `input` if the protocol is missing or its file has another SHA-256. */
  loadProtocol(origin: CodeOrigin): Promise<Protocol>;
  /** Throws GossipError `input` if the strategy is missing or its file has another SHA-256. */
  loadStrategy(origin: CodeOrigin): Promise<Strategy>;
}

/** Loads the code of a behavior. Throws the errors of `code`. */
export async function loadBehavior(
  origin: BehaviorOrigin,
  code: NodeCode,
): Promise<BehaviorSettings> {
  const { learning, ...settings } = origin;
  const protocol = await code.loadProtocol(origin.protocol);
  const createLearner =
    learning === undefined
      ? null
      : createLearnerOf(await code.loadStrategy(learning.strategy), learning);
  return { ...settings, origin, protocol, createLearner };
}

/** Returns the code that a plan has already loaded. */
export function createCodeOfPlan(plan: {
  readonly protocol: { readonly protocol: Protocol };
  readonly algorithm: { readonly strategy: Strategy };
}): NodeCode {
  return {
    loadProtocol: async () => plan.protocol.protocol,
    loadStrategy: async () => plan.algorithm.strategy,
  };
}
