import { type Key, unit, word } from '../../../base/random/index.ts';
import { formatCount } from '../../../base/text/index.ts';
import type { Choice } from '../../../strategies/partners/choice.ts';
import { drawContact } from '../../../strategies/partners/contacts.ts';
import type { Partners, PickWeights } from '../../../strategies/partners/partners.ts';
import {
  LARGE_DEGREE,
  pickByAlias,
  pickByScan,
  REJECTIONS,
} from '../../../strategies/partners/sampling.ts';
import type { LastExchange } from './shards/last-exchanges.ts';

/** Explains how a node picked its partner. */
export interface Explanation {
  /** The random numbers of the pick, in order, each in [0, 1). */
  readonly draws: readonly number[];
  readonly partner: number;
  /** A human-readable account of how the draws lead to the partner. */
  readonly derivation: string;
}

/**
 * The last partner pick of a node, with its explanation, the resulting exchange, and the weights that the node used
 * (one per neighbor).
 */
export interface ExplainedPick extends Explanation {
  readonly exchange: LastExchange;
  readonly weights: PickWeights;
}

/** A pick to explain. */
export interface ExplainedChoice {
  readonly initiator: number;
  /** The partner that was picked. Only needed if no draw leads to it. */
  readonly partner?: number;
  /** The weights that the pick used, one per neighbor. */
  readonly weights: PickWeights;
  /**
   * The inputs of the random draws: `key` is the round's random key, and `counter` selects this turn's draws within the
   * round.
   */
  readonly counter: number;
  readonly key: Key;
  /** The zero-based position of this pick among the partners of the turn. */
  readonly ordinal: number;
}

/**
 * Repeats the computation by which a node picked a partner, and explains each step. The steps mirror the code in
 * choice.ts, partners.ts or contacts.ts, depending on `Partners.rule`.
 *
 * @param nameOf returns the label of a node
 */
export function explainPick(
  choice: Choice,
  { rule }: Pick<Partners, 'rule'>,
  pick: ExplainedChoice,
  nameOf: (node: number) => string,
): Explanation {
  if (rule.kind === 'highest') return explainHighest(choice, pick, nameOf);
  const { offsets, neighbors, tables, memory } = choice;
  const { initiator, weights, counter, key, ordinal } = pick;
  const { k0, k1 } = key;
  const begin = offsets[initiator];
  const degree = offsets[initiator + 1] - begin;
  const draws: number[] = [];
  const steps: string[] = [];
  const name = (slot: number) => nameOf(neighbors[slot]);
  const chosen = new Set<number>();
  const nameSlot = (slot: number) => `place ${slot - begin} (${name(slot)})`;

  function draw(attempt: number): number {
    const drawn = unit(k0, k1, counter, attempt);
    draws.push(drawn);
    return drawn;
  }

  function uniform(): number {
    const drawn = word(k0, k1, counter, 0) * 2 ** -32;
    draws.push(drawn);
    const slot = begin + Math.floor(drawn * degree);
    steps.push(`${drawn} x ${degree} neighbors = ${drawn * degree}: ${nameSlot(slot)}`);
    return slot;
  }

  function alias(attempt: number): number {
    const drawn = draw(attempt);
    const scaled = drawn * degree;
    const column = begin + Math.floor(scaled);
    const rest = scaled - Math.floor(scaled);
    const keep = tables!.keep[column];
    const slot = pickByAlias(tables!, begin, degree, drawn);
    const share = `${drawn} x ${degree} neighbors = ${scaled}: the integer part selects ${nameSlot(column)} of the alias table, and the remainder ${rest}`;
    steps.push(
      rest < keep
        ? `${share} is below the threshold ${keep}: the pick stays with this neighbor`
        : `${share} is not below the threshold ${keep}: the pick goes to the alias, ${nameSlot(slot)}`,
    );
    return slot;
  }

  function scan(attempt: number): number {
    const drawn = draw(attempt);
    const slot = begin + pickByScan(weights, 0, degree, drawn);
    let sum = 0;
    for (const weight of weights) sum += weight;
    steps.push(
      sum > 0
        ? `${drawn} x ${sum} (the sum of the weights) = ${drawn * sum}: the running sum of the weights first exceeds this number at ${nameSlot(slot)}`
        : `all weights are 0, so the pick is uniform: ${drawn} x ${degree} = ${drawn * degree}: ${nameSlot(slot)}`,
    );
    return slot;
  }

  function rejectionSample(): number {
    for (let attempt = 0; attempt < REJECTIONS; attempt++) {
      const slot = alias(2 * attempt);
      const drawn = draw(2 * attempt + 1);
      const start = memory!.start[slot];
      const weight = weights[slot - begin];
      const taken = drawn * start < weight;
      steps.push(
        `${drawn} x this neighbor's start weight ${start} is ${taken ? '' : 'not '}below its current weight ${weight}: ${taken ? 'accepted' : 'rejected, drawn again'}`,
      );
      if (taken) return slot;
    }
    return scan(2 * REJECTIONS);
  }

  /**
   * Explains a pick in a turn that has several partners. Each pick depends on the earlier picks of the turn, so their
   * draws are repeated first.
   */
  function pickAmongSeveral(fanOut: number): number {
    if (degree <= fanOut) {
      steps.push(`all ${degree} neighbors are partners, since a turn has up to ${fanOut} partners`);
      return begin + ordinal;
    }
    const left = weights.slice();
    let slot = begin;
    for (let count = 0; count <= ordinal; count++) {
      if (!left.some((weight) => weight > 0)) {
        for (let place = 0; place < degree; place++) left[place] = chosen.has(place) ? 0 : 1;
      }
      const drawn = draw(count);
      const place = pickByScan(left, 0, degree, drawn);
      const sum = left.reduce((all, weight) => all + weight, 0);
      slot = begin + place;
      steps.push(
        `${drawn} x ${sum} (the total weight of the neighbors not picked yet) = ${drawn * sum}: the running sum of these weights first exceeds this number at ${nameSlot(slot)}`,
      );
      chosen.add(place);
      left[place] = 0;
    }
    return slot;
  }

  function contact(beta: number): number {
    const slots = Array.from({ length: degree }, (_, place) => begin + place);
    const slot = slots.filter((candidate) => drawContact(key, candidate) < beta)[ordinal];
    draws.push(drawContact(key, slot));
    steps.push(
      `each neighbor has its own draw, and ${draws[0]} is below beta ${beta}: ${nameSlot(slot)}`,
    );
    return slot;
  }

  let slot: number;
  if (rule.kind === 'each') slot = contact(rule.beta);
  else if (rule.kind === 'several') slot = pickAmongSeveral(rule.fanOut);
  else if (memory === null) slot = tables === null ? uniform() : alias(0);
  else slot = tables !== null && degree >= LARGE_DEGREE ? rejectionSample() : scan(0);
  return { draws, partner: neighbors[slot], derivation: steps.join('; ') };
}

/** Explains the pick of a node that calls the neighbors with the highest weights. */
function explainHighest(
  { offsets, neighbors }: Choice,
  pick: ExplainedChoice,
  nameOf: (node: number) => string,
): Explanation {
  const { initiator, weights: picked } = pick;
  const partner = pick.partner!;
  const weights = picked.ofStrategy!;
  const weight = weights[neighbors.indexOf(partner, offsets[initiator]) - offsets[initiator]];
  const passedOver = weights.filter((_, place) => picked[place] === 0);
  const partnerCount = weights.length - passedOver.length;
  const tieCount = passedOver.filter((other) => other === weight).length;
  const rank =
    partnerCount === 1 ? 'the highest weight' : `one of the ${partnerCount} highest weights`;
  const steps: string[] = [];
  if (weights.length === 1) steps.push(`${nameOf(partner)} is the only neighbor`);
  else if (passedOver.length === 0)
    steps.push(`all ${partnerCount} neighbors are partners in each turn`);
  else steps.push(`${nameOf(partner)} had ${rank} among ${weights.length} neighbors`);
  if (tieCount > 0)
    steps.push(
      `it won the tie with ${formatCount(tieCount, 'other')} by a random order of the nodes, which is drawn once for each run`,
    );
  return { draws: [], partner, derivation: steps.join('; ') };
}
