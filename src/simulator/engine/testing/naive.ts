import {
  deriveKey,
  integer,
  type Key,
  Purpose,
  seedWords,
  unit,
  word,
} from '../../../base/random/index.ts';
import { degreeOf } from '../../../graph/index.ts';
import { aliasTables, LARGE_DEGREE, pickByAlias } from '../../../strategies/partners/sampling.ts';
import type { HostConfiguration } from '../../model/configuration.ts';
import { createFaults, type RoundFaults } from '../../model/faults/faults.ts';
import { finalValue } from '../../model/node/aggregate.ts';
import { ZERO_COUNTS } from '../../model/node/counters.ts';
import type { Progress, RoundActivity } from '../../model/node/progress.ts';
import { startValues } from '../../model/node/start.ts';
import { drawTurns } from '../../model/schedule/schedule.ts';
import { createTicks } from '../../model/schedule/ticks.ts';
import {
  createExchanges,
  type NaiveExchange,
  type NaiveNode,
  type NaiveSide,
} from './naive-exchange.ts';

/** A turn: its node, and the counter that identifies its draws. */
interface Turn {
  readonly node: number;
  readonly counter: number;
}

/** Implements the rules of a host again in the simplest way. Tests compare hosts with it. */
export function createNaive(configuration: HostConfiguration) {
  const { graph, weights, memory, aggregate, schedule, behavior } = configuration;
  const { seed, graphWords, tolerance, rates = null, runningFor } = configuration;
  const {
    fanOut = 1,
    interest = null,
    beta = null,
    gamma = null,
    createLearner = null,
  } = behavior ?? {};
  const mean = aggregate === 'mean';
  const nodes: NaiveNode[] = [];
  /** The initiator and the partner of each exchange of the last round. */
  const picks: [initiator: number, partner: number][] = [];
  const learner = createLearner?.(graph) ?? null;
  const faults = createFaults(configuration);
  let ofRound: RoundFaults | null = null;
  let starts: readonly number[] = [];
  let repetition = 0;
  let final = 0;
  let range = 0;

  const key = (purpose: number, ...words: number[]) =>
    deriveKey([purpose, ...seedWords(seed), ...graphWords, ...words]);

  function reset(next: number): Progress {
    repetition = next;
    const purpose = configuration.start.kind === 'source' ? Purpose.source : Purpose.start;
    const startKey = configuration.redraw === 'run' ? key(purpose, repetition) : key(purpose);
    faults?.begin(repetition);
    const isUp = runningFor !== undefined || 'isUp' in configuration.start;
    const isDown = isUp ? faults?.ofRound(1).isDown : undefined;
    const values = startValues(graph, configuration.start, aggregate, startKey, isDown);
    range = Math.max(...values) - Math.min(...values);
    nodes.length = 0;
    for (let i = 0; i < graph.nodeCount; i++) {
      const value = values[i];
      const node: NaiveNode = {
        index: i,
        value,
        participations: 0,
        sides: [],
        sum: value,
        weight: 1,
        hasLost: false,
        count: 0,
        answers: [],
      };
      for (let slot = graph.offsets[i]; slot < graph.offsets[i + 1]; slot++) {
        const start = weights === null ? 1 : weights[slot];
        const neighbor = graph.neighbors[slot];
        node.sides.push({
          owner: node,
          slot,
          neighbor,
          start,
          weight: start,
          met: false,
          flow: 0,
        });
      }
      nodes.push(node);
    }
    if (runningFor) runEarlierRounds(runningFor, values);
    else learner?.begin(values, key(Purpose.rank, repetition));
    final = finalValue(aggregate, values);
    starts = [...values];
    for (const node of nodes) restart(node);
    ofRound = null;
    simulated = 0;
    agreed = 0;
    return progress();
  }

  /** Simulates the earlier rounds of a running cluster, even if they cannot change whom nodes pick. */
  function runEarlierRounds(rounds: number, values: Float64Array): void {
    const isMinimum = aggregate === 'minimum';
    const old = isMinimum ? Math.max(...values) : Math.min(...values);
    const older = values.map(() => (isMinimum ? old + 1 : old - 1));
    learner?.begin(older, key(Purpose.rank, repetition), rounds);
    final = Number.NaN;
    starts = nodes.map(() => old);
    for (const node of nodes) restart(node);
    for (let round = 1 - rounds; round <= 0; round++) runRound(round);
    for (const node of nodes) {
      node.participations = 0;
      if (memory !== 'complex' || values[node.index] === old) continue;
      for (const side of node.sides) side.weight = side.start;
    }
  }

  /** Number of rounds, and of the last ones in a row after which nodes agreed. */
  let simulated = 0;
  let agreed = 0;

  function progressAfterRound(): Progress {
    const { converged, holding } = progress();
    const { until } = configuration;
    simulated++;
    if (until === undefined) return { converged, holding };
    if (until.kind === 'rounds') return { converged: simulated >= until.rounds, holding };
    if (until.kind === 'coverage') {
      return { converged: holding / nodes.length >= until.share, holding };
    }
    const values = nodes.map(({ value }) => value);
    const isTogether = Math.max(...values) - Math.min(...values) <= (mean ? tolerance * range : 0);
    agreed = (until.among === 'up' ? converged : isTogether) ? agreed + 1 : 0;
    return { converged: agreed >= until.rounds, holding };
  }

  function progress(): Progress {
    const values = nodes.map((node) => node.value);
    const holds = (value: number) =>
      mean ? Math.abs(value - final) <= tolerance * range : value === final;
    const holding = values.filter(holds).length;
    const up = nodes.filter(({ index }) =>
      beta === null ? !ofRound?.isDown(index) : isLeft(index),
    );
    if (gamma) return { converged: listActive().length === 0, holding };
    if (interest !== null) {
      return { converged: up.every((node) => node.value !== final || node.hasLost), holding };
    }
    const distance =
      Math.max(...up.map(({ value }) => value)) - Math.min(...up.map(({ value }) => value));
    const converged = up.length > 0 && distance <= (mean ? tolerance * range : 0);
    return { converged, holding };
  }

  const listActive = () => nodes.filter((node) => node.value === final && !node.hasLost);
  const toss = ({ k0, k1 }: Key, counter: number, probability: number) =>
    word(k0, k1, counter, 0) < probability * 2 ** 32;
  const isLeft = (node: number) => !ofRound?.isGone(node);

  /** Whether no node that spreads the rumor will ever tell it to another, or lose interest. */
  function isStuck(): boolean {
    const countsAlone = interest?.after === 'blind' && behavior?.protocol.speakers !== 'partner';
    return nodes
      .filter(({ index, value, hasLost }) => isLeft(index) && value === final && !hasLost)
      .every(({ sides }) => !sides.some(({ neighbor }) => countsAlone || isLeft(neighbor)));
  }

  function withCutOff(progress: Progress): Progress {
    const { until, endsCutOff } = configuration;
    if (!endsCutOff || progress.converged || until?.kind === 'rounds') return progress;
    const left = nodes.filter(({ index }) => isLeft(index));
    if (left.some(({ index }) => ofRound?.mayForget(index))) return progress;
    // For each node, the values of all nodes from which it can still hear.
    const received = nodes.map(({ index }) => {
      const found = new Set([index]);
      for (const node of isLeft(index) ? found : []) {
        for (const { neighbor } of nodes[node].sides) if (isLeft(neighbor)) found.add(neighbor);
      }
      return [...found].map((node) => nodes[node].value);
    });
    const cutOff = nodes.length - Math.max(0, ...left.map(({ index }) => received[index].length));
    const most = mean ? tolerance * range : 0;
    const isAbove = (some: number[], others: number[]) =>
      Math.min(...some) - Math.max(...others) > most;
    const isSettled = received.every((values) => Math.max(...values) - Math.min(...values) <= most);
    const isAll = until?.kind === 'agreement' && until.among === 'all';
    const asked = received.filter((_, node) => isAll || isLeft(node));
    const mayHold = received.filter((one) => !isAbove(one, [final]) && !isAbove([final], one));
    const isHopeless =
      until?.kind === 'coverage'
        ? mayHold.length / nodes.length < until.share
        : asked.length === 0 || asked.some((one) => asked.some((other) => isAbove(one, other)));
    const isCutOff = interest === null ? isSettled && isHopeless : isStuck();
    return isCutOff && cutOff > 0 ? { ...progress, cutOff } : progress;
  }

  function pickOne({ sides }: NaiveNode, { k0, k1 }: Key, counter: number): NaiveSide {
    const starts = Float64Array.from(sides, (side) => side.start);
    const byStart = (u: number) =>
      sides[pickByAlias(aliasTables(Uint32Array.of(0, sides.length), starts), 0, sides.length, u)];
    const draw = (attempt: number) => unit(k0, k1, counter, attempt);
    if (memory === 'none') {
      return weights === null ? sides[integer(k0, k1, counter, sides.length)] : byStart(draw(0));
    }
    let attempt = 0;
    if (sides.length >= LARGE_DEGREE) {
      for (; attempt < 8; attempt += 2) {
        const side = byStart(draw(attempt));
        if (draw(attempt + 1) * side.start < side.weight) return side;
      }
    }
    return scan(sides, (side) => side.weight, draw(attempt));
  }

  /** Picks by weight; uniformly if all weights are 0. */
  function scan(
    sides: readonly NaiveSide[],
    weightOf: (side: NaiveSide) => number,
    draw: number,
  ): NaiveSide {
    let sum = 0;
    for (const side of sides) sum += weightOf(side);
    if (sum === 0) return sides[Math.floor(draw * sides.length)];
    let reached = 0;
    for (const side of sides) {
      reached += weightOf(side);
      if (draw * sum < reached) return side;
    }
    return sides.findLast((side) => weightOf(side) > 0)!;
  }

  function pick(node: NaiveNode, k: Key, counter: number, round: number): NaiveSide[] {
    if (beta !== null) return node.sides.filter(({ slot }) => toss(k, slot, beta));
    if (fanOut === 1 && learner === null) return [pickOne(node, k, counter)];
    const learned = new Float64Array(node.sides.length).fill(1);
    learner?.weigh(node.index, node.value, round, learned);
    const weightOf = (side: NaiveSide) => side.weight * learned[node.sides.indexOf(side)];
    const ranks = learner?.ranks;
    if (ranks && node.sides.length > fanOut) {
      return node.sides
        .toSorted((a, b) => weightOf(b) - weightOf(a) || ranks[b.slot] - ranks[a.slot])
        .slice(0, fanOut);
    }
    const left = [...node.sides];
    const chosen: NaiveSide[] = [];
    while (left.length > 0 && chosen.length < fanOut && node.sides.length > fanOut) {
      const side = scan(left, weightOf, unit(k.k0, k.k1, counter, chosen.length));
      chosen.push(...left.splice(left.indexOf(side), 1));
    }
    return node.sides.length > fanOut ? chosen : node.sides;
  }

  function turnsOf(round: number): Turn[] {
    if (schedule === 'asynchronous') {
      const ticks = createTicks(configuration, graph.nodeCount, rates);
      ticks.begin(repetition);
      return Array.from(ticks.draw(round), (node, counter) => ({ node, counter }));
    }
    const order = Uint32Array.from(nodes, (_, node) => node);
    if (schedule === 'shuffled' || schedule === 'random') {
      const orderKey = key(Purpose.order, repetition);
      const drawnIn = runningFor === undefined ? round : 1;
      drawTurns(schedule, orderKey, key(Purpose.initiator, repetition), drawnIn, order);
    }
    const byPlace = schedule === 'random';
    return Array.from(order, (node, place) => ({ node, counter: byPlace ? place : node }));
  }

  function restart(node: NaiveNode): void {
    const value = starts[node.index];
    Object.assign(node, { value, sum: value, weight: 1, hasLost: false, count: 0 });
    for (const side of node.sides) side.flow = 0;
  }

  function runRound(round: number): RoundActivity & Progress {
    const choiceKey = deriveKey([round], key(Purpose.choice, repetition));
    const interestKey = deriveKey([round], key(Purpose.interest, repetition));
    ofRound = faults?.ofRound(round) ?? null;
    for (const node of nodes) if (round > 0 && ofRound?.isRestarted(node.index)) restart(node);
    const { exchangeInTurn, exchangeAtOnce, endRound } = createExchanges(
      ...([configuration, nodes, learner, final, round, interestKey, ofRound] as const),
    );
    const turns = turnsOf(round).filter(
      ({ node }) => degreeOf(graph, node) > 0 && !ofRound?.isDown(node),
    );
    const exchanges: NaiveExchange[] = [];
    const arrivals: number[] = [];
    const choose = ({ node, counter }: Turn) => pick(nodes[node], choiceKey, counter, round);
    const active = listActive();
    let place = 0;
    if (schedule === 'synchronous') {
      const chosen = turns.flatMap(choose).map((side) => ({ side, place: place++ }));
      exchanges.push(...exchangeAtOnce(chosen));
    } else {
      for (const turn of turns) {
        for (const side of choose(turn)) {
          const pair = [side.owner, nodes[side.neighbor]];
          const before = pair.filter(({ value }) => value === final).length;
          const exchange = exchangeInTurn(side, place++);
          if (exchange !== null) exchanges.push(exchange);
          const hasArrived = pair.filter(({ value }) => value === final).length > before;
          if (hasArrived && schedule === 'asynchronous' && !mean) arrivals.push(turn.counter);
        }
      }
    }
    endRound();
    if (gamma) for (const node of active) node.hasLost = toss(interestKey, node.index, gamma);
    picks.length = 0;
    for (const { side } of exchanges) picks.push([side.owner.index, side.neighbor]);
    const count = (of: (exchange: NaiveExchange) => number) =>
      exchanges.reduce((sum, exchange) => sum + of(exchange), 0);
    return {
      ...ZERO_COUNTS,
      exchanges: exchanges.length,
      useful: count(({ isUseful }) => +isUseful),
      messages: count(({ messages }) => messages),
      rumors: count(({ rumors }) => rumors),
      lost: count(({ fate }) => +(fate !== 'delivered')),
      arrivals,
      ...withCutOff(progressAfterRound()),
      ...(beta !== null && { active: listActive().length }),
    };
  }

  return { nodes, picks, reset, runRound, isStuck };
}
