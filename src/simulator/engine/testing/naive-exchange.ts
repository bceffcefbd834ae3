import { type Key, unit } from '../../../base/random/index.ts';
import type { Learner } from '../../../strategies/partners/learner.ts';
import type { HostConfiguration } from '../../model/configuration.ts';
import type { DeliveryResult, RoundFaults } from '../../model/faults/faults.ts';
import { BUILTIN_PROTOCOLS } from '../../model/protocols/index.ts';

/** One side of an edge. */
export interface NaiveSide {
  readonly owner: NaiveNode;
  readonly slot: number;
  readonly neighbor: number;
  readonly start: number;
  weight: number;
  met: boolean;
  /** With flow updating, what the owner has given the neighbor. */
  flow: number;
}

/** A node of the naive implementation. */
export interface NaiveNode {
  readonly index: number;
  value: number;
  participations: number;
  readonly sides: NaiveSide[];
  /** With push-sum. */
  sum: number;
  weight: number;
  /** Whether it has lost interest in the rumor, and the exchanges that count towards that. */
  hasLost: boolean;
  count: number;
  /** For each rumor that it told as a partner in this round, whether it was news. */
  answers: boolean[];
}

/** An exchange that took place. */
export interface NaiveExchange {
  readonly side: NaiveSide;
  readonly isUseful: boolean;
  readonly messages: number;
  readonly rumors: number;
  readonly fate: DeliveryResult;
}

/** What a node says: nothing is null. */
type Words = { value: number; sum: number; weight: number; flow: number } | null;

/** Implements the exchanges of a round in the simplest way: all protocols, interest, memory and learning. */
export function createExchanges(
  configuration: HostConfiguration,
  nodes: readonly NaiveNode[],
  learner: Learner | null,
  final: number,
  round: number,
  interestKey: Key,
  faults: RoundFaults | null,
) {
  const { aggregate, memory, priorPartnerFactor, behavior } = configuration;
  const names = Object.keys(BUILTIN_PROTOCOLS) as (keyof typeof BUILTIN_PROTOCOLS)[];
  const isEpidemic = typeof behavior?.beta === 'number';
  const protocol = isEpidemic
    ? 'push'
    : (names.find((name) => BUILTIN_PROTOCOLS[name] === behavior?.protocol) ?? 'push-pull');
  const interest = behavior?.interest ?? null;
  const isPush = protocol === 'push' || protocol === 'push-sum';
  const hasReply = !isPush || interest?.after === 'feedback';

  const backOf = (side: NaiveSide) =>
    nodes[side.neighbor].sides.find((back) => back.neighbor === side.owner.index)!;
  const knows = (node: NaiveNode) => node.value === final;
  const maySpeak = (node: NaiveNode) =>
    (interest === null && !isEpidemic) || (knows(node) && !node.hasLost);

  function say(side: NaiveSide, isInitiator: boolean): Words {
    const node = side.owner;
    if (!maySpeak(node) || (isInitiator ? protocol === 'pull' : isPush)) return null;
    if (protocol === 'push-sum') {
      node.sum /= 2;
      node.weight /= 2;
    }
    return { value: node.value, sum: node.sum, weight: node.weight, flow: side.flow };
  }

  function isNews(value: number, received: Words): boolean {
    if (received === null) return false;
    if (protocol === 'push-sum') return received.sum !== value * received.weight;
    if (aggregate === 'mean') return received.value !== value;
    return aggregate === 'minimum' ? received.value < value : received.value > value;
  }

  /** `busier` is the number of exchanges of the busier node in a synchronous round, else 0. */
  function receive(
    side: NaiveSide,
    isInitiator: boolean,
    said: Words,
    received: Words,
    busier: number,
  ): void {
    const node = side.owner;
    if (received === null) return;
    if (protocol === 'push-sum') {
      node.sum += received.sum;
      node.weight += received.weight;
      node.value = node.sum / node.weight;
    } else if (protocol === 'flow-updating') {
      const [asked, answered] = isInitiator ? [said!, received] : [received, said!];
      const partner = answered.value + answered.flow + asked.flow;
      const middle = asked.value + (partner - asked.value) / 2;
      const flow = asked.flow + asked.value - middle;
      side.flow = isInitiator ? flow : -flow;
      node.value = middle;
    } else if (aggregate === 'minimum') node.value = Math.min(node.value, received.value);
    else if (aggregate === 'maximum') node.value = Math.max(node.value, received.value);
    else if (protocol !== 'push-pull') node.value += (received.value - node.value) / 2;
    else {
      const [asked, answered] = isInitiator ? [said!, received] : [received, said!];
      if (busier > 0) {
        const step = (answered.value - asked.value) / (1 + busier);
        node.value = isInitiator ? node.value + step : node.value - step;
      } else if (asked.value !== answered.value) {
        const middle = asked.value + (answered.value - asked.value) / 2;
        node.value = isInitiator ? middle : asked.value + answered.value - middle;
      }
    }
  }

  function remember(side: NaiveSide): void {
    if (memory === 'none' || (memory === 'plain' && side.met)) return;
    side.met = true;
    side.weight *= priorPartnerFactor;
    if (memory !== 'complex' || configuration.underflows) return;
    const { sides } = side.owner;
    const isFaded = ({ weight, start }: NaiveSide) => weight <= 2 ** -512 * Math.min(start, 1);
    while (side.weight > 0 && sides.every(isFaded))
      for (const other of sides) other.weight *= 2 ** 448;
  }

  function forget(node: NaiveNode): void {
    if (memory === 'complex') for (const side of node.sides) side.weight = side.start;
  }

  function count(node: NaiveNode, wasNews: boolean, draw: () => number): void {
    const { after, by, k } = interest!;
    if (after === 'feedback' && wasNews) node.count = 0;
    else if (by === 'counter' ? ++node.count >= k : draw() * k < 1) node.hasLost = true;
  }

  /** Makes both nodes speak, and returns what is left to do: to hear, and to conclude. */
  function speak(side: NaiveSide, place: number) {
    const back = backOf(side);
    const initiator = side.owner;
    const partner = back.owner;
    const request = say(side, true);
    if (protocol === 'push' && request === null) return null;
    const reply = say(back, false);
    const reported = (node: NaiveSide) => {
      const numbers = new Float64Array(learner?.piggybackLength ?? 0);
      learner?.piggyback(node.owner.index, node.owner.value, round, numbers);
      return numbers;
    };
    const asked = reported(side);
    learner?.call(side.slot);
    const answered = reported(back);
    const knew = [knows(initiator), knows(partner)];
    const fate = faults?.drawFate(place, initiator.index, partner.index) ?? 'delivered';
    const isAsked = fate !== 'request lost';
    const isAnswered = fate === 'delivered';
    const isUseful =
      (isAsked && isNews(partner.value, request)) || (isAnswered && isNews(initiator.value, reply));
    const sent = isAsked ? [request, reply] : [request];
    const rumors = sent.filter((words) => aggregate !== 'mean' && words?.value === final).length;
    return {
      exchange: { side, isUseful, messages: hasReply && isAsked ? 2 : 1, rumors, fate },
      receive(busier: number): void {
        if (!isAsked) return;
        const own = initiator.value;
        const other = partner.value;
        receive(back, false, reply, request, busier);
        learner?.receive(partner.index, back.slot, other, round, asked, partner.value);
        if (!isAnswered) return;
        receive(side, true, request, reply, busier);
        if (hasReply)
          learner?.receive(initiator.index, side.slot, own, round, answered, initiator.value);
      },
      conclude(): void {
        initiator.participations++;
        if (isAsked) partner.participations++;
        if (interest === null) return;
        const { k0, k1 } = interestKey;
        if (request !== null && (isAnswered || interest.after === 'blind')) {
          count(initiator, !knew[1], () => unit(k0, k1, place, 0));
        }
        if (isAsked && reply !== null) partner.answers.push(!knew[0]);
      },
    };
  }

  return {
    /** Makes an exchange that takes effect immediately; null if the initiator has nothing to tell. */
    exchangeInTurn(side: NaiveSide, place: number): NaiveExchange | null {
      const back = backOf(side);
      const before = [side.owner.value, back.owner.value];
      const spoken = speak(side, place);
      if (spoken === null) return null;
      spoken.receive(0);
      spoken.conclude();
      const reached = spoken.exchange.fate === 'request lost' ? [side] : [side, back];
      for (const [index, one] of reached.entries()) {
        if (one.owner.value !== before[index]) forget(one.owner);
        remember(one);
      }
      return spoken.exchange;
    },
    /** Makes all exchanges of a synchronous round. */
    exchangeAtOnce(sides: readonly { side: NaiveSide; place: number }[]): NaiveExchange[] {
      const before = nodes.map(({ value }) => value);
      const spoken = sides
        .map(({ side, place }) => speak(side, place))
        .filter((exchange) => exchange !== null);
      const exchanges = spoken.map(({ exchange }) => exchange);
      const sizes = nodes.map(() => 0);
      for (const { side, fate } of exchanges) {
        sizes[side.owner.index]++;
        if (fate !== 'request lost') sizes[side.neighbor]++;
      }
      for (const { exchange, receive } of spoken) {
        receive(Math.max(sizes[exchange.side.owner.index], sizes[exchange.side.neighbor]));
      }
      for (const { conclude } of spoken) conclude();
      for (const [index, node] of nodes.entries()) if (node.value !== before[index]) forget(node);
      for (const { side, fate } of exchanges) {
        remember(side);
        if (fate !== 'request lost') remember(backOf(side));
      }
      return exchanges;
    },
    endRound(): void {
      for (const node of nodes) {
        if (node.answers.length === 0) continue;
        const { k0, k1 } = interestKey;
        count(node, node.answers.includes(true), () => unit(k0, k1, node.index, 1));
        node.answers = [];
      }
    },
  };
}
