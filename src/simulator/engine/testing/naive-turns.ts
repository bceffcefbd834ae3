/** For tests: exchanges in time on the naive engine. Messages are kept as they are, and each check reads all nodes. */
import { deriveKey, deriveStreamKey, log, Purpose } from '../../../base/random/index.ts';
import { degreeOf, reverseEdges } from '../../../graph/index.ts';
import { createChoice } from '../../../strategies/partners/choice.ts';
import { forget, remember } from '../../../strategies/partners/memory.ts';
import type { HostConfiguration } from '../../model/index.ts';
import { createBehavior } from '../../model/node/behavior.ts';
import { EMPTY } from '../../model/node/message.ts';
import { computeRunStart } from '../../model/node/progress.ts';
import { createTimedFaults } from '../../model/time/faults.ts';
import { moveToSurvivingSources } from '../events/exchanges.ts';
import { naiveNodes, naiveSpread, sum } from './naive-events.ts';

/** Runs an exchange protocol, and returns what `runTraced` does, but with other contents in the trace. */
export function naiveExchanges(configuration: HostConfiguration, repetition: number) {
  const { graph, schedule, rates, aggregate } = configuration;
  const { warmUp, itemBytes, workload } = configuration.time!;
  const reverse = reverseEdges(graph);
  const choice = createChoice(graph, configuration, () => reverse);
  const behavior = createBehavior(configuration, choice);
  const { values, partners } = behavior;
  const { values: start, final, allowed } = computeRunStart(configuration, repetition);
  const time = configuration.time!;
  const drawn = createTimedFaults(configuration, time, repetition);
  moveToSurvivingSources({ configuration, time, repetition, faults: drawn }, start);
  behavior.begin(repetition, start, final);
  const isMean = aggregate === 'mean';
  const ids = [...values.keys()];
  const holds = (id: number) => !isMean && values[id] === final;
  const kept = ids.map(() => ({ turns: 0, duplicates: 0, time: 0, hops: 0 }));
  const exchanges = [];
  const round = () => Math.floor((clock.now - warmUp) / workload.period) + 1;
  let isCheckDue = false;
  let isAgreed = false;

  function awaitTurn(node, before: number, fixed: number): void {
    const rate = rates?.[node.id] ?? 1;
    if (schedule !== 'asynchronous') node.setTimer((before + fixed) / 1000);
    if (schedule !== 'asynchronous' || rate === 0) return;
    const wait = Math.max(1, (-log(1 - node.random()) * workload.period) / rate);
    node.setTimer((before + wait) / 1000);
  }

  function send(node, to: number, kind: string, exchange): void {
    const isCopy = holds(node.id) && (exchange[kind].flags & EMPTY) === 0;
    const hops = isCopy ? kept[node.id].hops + 1 : 0;
    node.sendDatagram(to, { kind, hops, index: exchanges.indexOf(exchange) }, itemBytes);
  }

  const protocol = {
    kinds: ['request', 'reply'],
    start(node) {
      behavior.restart(node.id);
      if (degreeOf(graph, node.id) > 0) {
        awaitTurn(
          node,
          Math.max(0, warmUp - clock.now),
          Math.floor(node.random() * workload.period),
        );
      }
      return new Set();
    },
    timeout(node) {
      const { id, state: open } = node;
      const key = deriveKey(
        [kept[id].turns++],
        deriveStreamKey(configuration, Purpose.choice, repetition),
      );
      const count = partners.choose(id, values[id], round(), id, key);
      for (const slot of partners.slots.slice(0, count)) {
        const exchange = {
          slot,
          request: behavior.createMessage(),
          reply: behavior.createMessage(),
        };
        exchanges.push(exchange);
        open.add(exchange);
        behavior.ask(id, slot, round(), exchange.request);
        if (choice.memory) remember(choice.memory, id, slot);
        send(node, graph.neighbors[slot], 'request', exchange);
      }
      awaitTurn(node, 0, workload.period);
    },
    receive(node, from: number, { kind, hops, index }) {
      const { id, state: open } = node;
      const { slot, request, reply } = exchanges[index];
      if (kind === 'reply' && !open.has(exchanges[index])) return;
      if (hops > 0 && holds(id)) kept[id].duplicates++;
      const before = values[id];
      if (kind === 'request') {
        behavior.answer(id, reverse[slot], round(), request, reply);
        if (behavior.hasReplies) send(node, from, 'reply', exchanges[index]);
        behavior.receive(id, reverse[slot], round(), false, request, reply, 0);
      } else behavior.receive(id, slot, round(), true, reply, request, 0);
      if (values[id] !== before) {
        Object.assign(kept[id], { time: clock.now - warmUp, hops });
        if (choice.memory) forget(choice.memory, graph.offsets[id], graph.offsets[id + 1]);
        if (choice.memory && kind === 'reply') remember(choice.memory, id, slot);
        checkAt(clock.now);
      }
      if (choice.memory && kind === 'request') remember(choice.memory, id, reverse[slot]);
    },
  };
  const { faults, clock, trace, at, simulate } = naiveNodes(
    configuration,
    repetition,
    protocol,
    () => ({}),
  );
  const upAt = (time: number) =>
    ids.filter((id) => faults.isUp(id, time) && !faults.isAbsent(id, time));

  function checkAt(when: number): void {
    if (when === clock.now && isCheckDue) return;
    if (when === clock.now) isCheckDue = true;
    at(when, check);
  }

  function check(): void {
    isCheckDue = false;
    if (faults.joins.some(({ until }) => until > clock.now && until < Infinity)) return;
    const held = upAt(clock.now).map((id) => values[id]);
    if (held.length === 0 || Math.max(...held) - Math.min(...held) > (isMean ? allowed : 0)) return;
    const copies = trace.filter(({ message }) => message.hops > 0);
    const lastCopy = Math.max(...copies.map(({ arrives }) => arrives ?? 0));
    if (held[0] !== final && lastCopy > clock.now) checkAt(lastCopy);
    else [isAgreed, clock.end] = [true, clock.now];
  }

  function atChange(): void {
    check();
    const changes = faults.stops.flatMap(({ left, from, until }) => [left ?? from, from, until]);
    at(Math.min(...changes.filter((time) => time > clock.now)), atChange);
  }

  at(warmUp, atChange);
  const simulated = simulate();
  const up = upAt(isAgreed ? clock.end : clock.end - 1);
  const live = ids.filter((id) => faults.isLive(id, clock.end));
  const others = live.filter((id) => isMean || start[id] !== final);
  const firsts = isMean
    ? others.filter(() => isAgreed).map(() => ({ time: clock.end - warmUp }))
    : others.filter(holds).map((id) => kept[id]);
  const duplicates = sum(live.map((id) => kept[id].duplicates));
  const hasSource = ids.some((id) => start[id] === final && !faults.isCrashed(id, warmUp));
  const isCutShort = isAgreed && up.length < live.length;
  const span = isCutShort ? clock.end - warmUp : configuration.time!.duration;
  const watched = isMean || hasSource || firsts.length > 0 ? span : null;
  const spread = naiveSpread([{ pairs: others.length, firsts, duplicates, watched }]);
  const mean = sum(up.map((id) => values[id])) / up.length;
  const range = Math.max(...start) - Math.min(...start);
  return {
    ...simulated,
    spread: isMean ? { ...spread, hops: null } : spread,
    value: isAgreed ? mean : null,
    meanError: isMean && up.length > 0 ? Math.abs(mean - final) / (range || 1) : null,
  };
}
