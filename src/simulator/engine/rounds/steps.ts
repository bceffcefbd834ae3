import type { Key } from '../../../base/random/index.ts';
import type { HostConfiguration } from '../../model/configuration.ts';
import type { DeliveryResult } from '../../model/faults/faults.ts';
import type { Progress, RoundActivity } from '../../model/node/progress.ts';
import { type ExplainedPick, explainPick } from './explain.ts';
import { createGeneral, type Watcher } from './general.ts';
import type { Pause } from './nodes.ts';
import type { LastExchange } from './shards/last-exchanges.ts';

/**
 * The exchanges of a round in turn order, as parallel arrays. In a synchronous round, the "before" and "after" values
 * are the values at the start and end of the round.
 */
export interface RoundExchanges {
  readonly initiators: readonly number[];
  readonly partners: readonly number[];
  readonly initiatorsBefore: readonly number[];
  readonly partnersBefore: readonly number[];
  readonly initiatorsAfter: readonly number[];
  readonly partnersAfter: readonly number[];
  /** What happened to the messages of each exchange; empty if no faults are simulated. */
  readonly fates: readonly DeliveryResult[];
}

/**
 * A host that simulates turn by turn and records every exchange. It produces the same results as a host from
 * `createHost`.
 */
export interface Steps {
  /**
   * Per node: its current value, and the number of exchanges in which it has taken part in this run. The next call to
   * `reset` or `runRound` overwrites both arrays.
   */
  readonly values: Float64Array;
  readonly participations: Uint32Array;
  /**
   * Begins a run.
   *
   * @param repetition the number of the run, starting at 1
   * @param noted the node whose partner picks are recorded for `explain`, or null to record none
   * @param pause see `Host.reset`
   */
  reset(repetition: number, noted: number | null, pause?: Pause): Promise<Progress>;
  /**
   * Simulates one round (1-based).
   *
   * @param afterExchange is called after each exchange, and may inspect the run
   */
  runRound(round: number, afterExchange?: () => void): RoundActivity & Progress;
  /** Returns the exchanges of the last round. The result is valid until the next round is simulated. */
  exchanges(): RoundExchanges;
  /** Returns the weights that a node will use to pick its next partner, one per neighbor. */
  weightsOf(node: number): Float64Array;
  /**
   * Explains how the node that was passed to `reset` picked its most recent partner. Returns null if that node has not
   * picked a partner yet.
   *
   * @param nameOf returns the label of a node
   */
  explain(nameOf: (node: number) => string): ExplainedPick | null;
}

/** A recorded choice of partner, with the weights and random number inputs that `explain` needs. */
interface NotedPick {
  readonly exchange: LastExchange;
  readonly weights: Float64Array;
  readonly counter: number;
  readonly key: Key;
  readonly ordinal: number;
}

/** Creates a host that simulates turn by turn. */
export function createSteps(configuration: HostConfiguration): Steps {
  let exchanges = createList();
  let noted: number | null = null;
  /** The most recent partner pick of node `noted`. It is copied to `notedPick` when the exchange completes. */
  let choosing: Omit<NotedPick, 'exchange'> | null = null;
  let notedPick: NotedPick | null = null;
  /** The latest round, or 0 during the earlier rounds of a running cluster, which are not recorded. */
  let current = 0;
  let firstPlace = 0;
  /** Whether node `noted` still has its turn ahead of it in the round in progress. */
  let isTurnAhead = false;
  let afterExchange: (() => void) | undefined;

  const watcher: Watcher = {
    onTurn(node, counter, place, { round, turns: { key } }) {
      if (node !== noted || current === 0) return;
      firstPlace = place;
      isTurnAhead = false;
      const weights = partners.weightsOf(node, values[node], round);
      choosing = { weights, counter, key, ordinal: 0 };
    },
    onExchange({ place: turn, initiator, partner, initiatorBefore, partnerBefore, fate }) {
      if (current === 0) return;
      const after = values[initiator];
      if (initiator === noted && choosing !== null) {
        const exchange = {
          round: current,
          turn,
          other: partner,
          before: initiatorBefore,
          after,
          fate,
        };
        notedPick = { ...choosing, exchange, ordinal: turn - firstPlace };
      }
      exchanges.initiators.push(initiator);
      exchanges.partners.push(partner);
      exchanges.initiatorsBefore.push(initiatorBefore);
      exchanges.partnersBefore.push(partnerBefore);
      exchanges.initiatorsAfter.push(after);
      exchanges.partnersAfter.push(values[partner]);
      if (configuration.faults !== undefined) exchanges.fates.push(fate);
      afterExchange?.();
    },
  };
  const engine = createGeneral(configuration, watcher);
  const { choice, values, participations } = engine.nodes;
  const { partners } = engine.behavior;

  return {
    values,
    participations,
    weightsOf: (node) =>
      partners.weightsOf(node, values[node], isTurnAhead ? current : current + 1),
    reset(repetition, node, pause) {
      noted = node;
      notedPick = null;
      exchanges = createList();
      current = 0;
      return engine.reset(repetition, pause);
    },
    runRound(round, listener) {
      current = round;
      exchanges = createList();
      afterExchange = listener;
      isTurnAhead = true;
      const result = engine.runRound(round);
      isTurnAhead = false;
      return result;
    },
    exchanges: () => exchanges,
    explain(nameOf) {
      if (noted === null || notedPick === null) return null;
      const { exchange, weights, ...drawn } = notedPick;
      const pick = { initiator: noted, partner: exchange.other, weights, ...drawn };
      return { exchange, weights, ...explainPick(choice, partners, pick, nameOf) };
    },
  };
}

function createList() {
  return {
    initiators: [] as number[],
    partners: [] as number[],
    initiatorsBefore: [] as number[],
    partnersBefore: [] as number[],
    initiatorsAfter: [] as number[],
    partnersAfter: [] as number[],
    fates: [] as DeliveryResult[],
  } satisfies RoundExchanges;
}
