/**
 * Combines a broadcast protocol (upper) and a membership protocol (lower) into one timed protocol. Each layer has its
 * own state, messages and timers. The upper protocol uses the lower protocol's view as its neighbors, and is notified
 * when peers enter or leave that view.
 */
import { toRecord } from '../../../base/schema/record.ts';
import { joinDeclarations } from './join-declarations.ts';
import type {
  Belief,
  Drawing,
  MembershipNode,
  MembershipProtocol,
  TimedProtocol,
  TimedValues,
} from './timed-protocol.ts';
import { describeTimer } from './timer-name.ts';

interface State {
  upper: unknown;
  lower: unknown;
  /** The addresses that the lower protocol has reported, once one is not 0. The upper protocol sends to them. */
  addresses: Map<number, number> | null;
}

/**
 * A message or timer, wrapped in an object that says which of the two protocols it belongs to. A plain number always
 * belongs to the upper (broadcast) protocol. Numbers are not wrapped, so that messages that consist of just an item
 * stay cheap. `to` is the address of a message of the upper protocol (default: 0).
 */
type Wrapped =
  | number
  | {
      readonly kind?: string;
      readonly isLower: boolean;
      readonly value: unknown;
      readonly to?: number;
    };

type Node = MembershipNode<State, Wrapped, Wrapped, TimedValues>;
type Layer = MembershipNode<never, unknown, unknown, TimedValues>;

/** The node wrappers of the two protocols, and the state of the node that they currently represent. */
interface Layers extends Readonly<Record<'upper' | 'lower', Layer>> {
  readonly node: Node;
  state?: State;
}

/**
 * Returns a protocol that runs the broadcast protocol `upper` on top of the membership protocol `lower`, which supplies
 * each node's neighbors. The result has the parameters, presets and counters of both protocols. The message kinds of
 * `lower` are prefixed with `membership_`.
 *
 * @throws Error if the two protocols use the same name for a parameter or for a counter
 */
export function onMembership(
  upper: TimedProtocol,
  lower: MembershipProtocol,
): TimedProtocol & MembershipProtocol {
  const { declared, toLower, prefixed } = joinDeclarations(upper, lower);
  /** The peers that entered (true) or left (false) the view during the current handler of the lower protocol. */
  const changes: [peer: number, hasCome: boolean][] = [];
  let layers: Layers | undefined;

  /**
   * Returns the node wrappers for the two layers. The wrappers are cached, because the caller passes the same `node`
   * object to every handler.
   */
  function getLayers(node: Node): Layers {
    if (layers?.node === node) return layers;
    const values = Object.freeze(toLower(node.parameters));
    const { itemBytes = node.itemBytes } = lower.defaults?.(values, undefined) ?? {};
    const pick = () => node.sample(node.neighbors(), 1).at(0);
    const believe = (peer: number, belief: Belief, address = 0) => {
      const state = layers!.state!;
      if (address > 0) state.addresses ??= new Map();
      state.addresses?.set(peer, address);
      const was = isNeighbor(node, peer);
      node.believe(peer, belief, address);
      if (isNeighbor(node, peer) !== was) changes.push([peer, !was]);
    };
    const addressOf = (peer: number) => layers!.state!.addresses?.get(peer) ?? 0;
    layers = {
      node,
      upper: createLayer(
        node,
        false,
        { pick },
        (kind) => (upper.kinds ? kind : undefined),
        addressOf,
      ),
      lower: createLayer(
        node,
        true,
        { itemBytes, believe, parameters: values },
        (kind = lower.kinds?.[0]) =>
          lower.kinds ? (prefixed.get(kind!) ?? `membership_${kind}`) : 'membership_message',
      ),
    };
    return layers;
  }

  function enter(node: Node, layer: 'upper' | 'lower', state = node.state): Layer {
    const layerNode = getLayers(node)[layer] as { id: number; now: number; state: unknown };
    layers!.state = state;
    layerNode.id = node.id;
    layerNode.now = node.now;
    layerNode.state = state[layer];
    return layerNode as Layer;
  }

  /**
   * Calls a handler of the lower protocol. The upper protocol is only told about added and removed peers after the
   * handler has returned. This way, the lower protocol's messages to a new neighbor are sent before those of the upper
   * protocol.
   */
  function callLower(node: Node, handler: (layer: Layer) => void): void {
    changes.length = 0;
    handler(enter(node, 'lower'));
    for (const [peer, hasEntered] of changes) {
      upper[hasEntered ? 'reachable' : 'unreachable']?.(enter(node, 'upper'), peer);
    }
  }

  function disposeState(state: State): void {
    if (state.lower !== undefined) lower.disposeState?.(state.lower);
    if (state.upper !== undefined) upper.disposeState?.(state.upper);
  }

  const protocol: MembershipProtocol<State, Wrapped, Wrapped> = {
    ...declared,
    drawing: mergeDrawings(upper, lower),
    start(empty) {
      const node = empty as unknown as Node;
      const state: State = { upper: undefined, lower: undefined, addresses: null };
      state.lower = lower.start?.(enter(node, 'lower', state));
      try {
        state.upper = upper.start?.(enter(node, 'upper', state));
      } catch (error) {
        // The driver never receives this state, so it cannot dispose of it.
        disposeState(state);
        throw error;
      }
      return state;
    },
    publish: (node, item) => upper.publish(enter(node, 'upper'), item),
    receive(node, from, message) {
      if (typeof message !== 'number' && message.isLower) {
        return callLower(node, (layer) => lower.receive(layer, from, message.value));
      }
      const to = typeof message === 'number' ? 0 : (message.to ?? 0);
      if (lower.membership.addresses && to !== node.addressOf(node.id)) return;
      upper.receive(enter(node, 'upper'), from, unwrap(message));
      // The sender may have left this node's view while the message was in flight. Handling the message may then have
      // made the upper protocol add the sender as a peer again, so report the sender as unreachable once more.
      if (upper.unreachable && !isNeighbor(node, from))
        upper.unreachable(enter(node, 'upper'), from);
    },
    timeout(node, timer) {
      const isLower = typeof timer !== 'number' && timer.isLower;
      const owner = isLower ? lower : upper;
      if (owner.timeout === undefined) throw new Error('setTimer requires a timeout handler');
      if (isLower) callLower(node, (layer) => lower.timeout!(layer, timer.value));
      else upper.timeout!(enter(node, 'upper'), unwrap(timer));
    },
    unreachable: (node, peer) => callLower(node, (layer) => lower.unreachable?.(layer, peer)),
    ...(lower.reachable && {
      reachable: (node, peer) => callLower(node, (layer) => lower.reachable!(layer, peer)),
    }),
    ...((upper.leave || lower.leave) && {
      leave(node) {
        // The upper protocol goes first, while it still has neighbors.
        upper.leave?.(enter(node, 'upper'));
        callLower(node, (layer) => lower.leave?.(layer));
      },
    }),
    end(node) {
      lower.end?.(enter(node, 'lower'));
      upper.end?.(enter(node, 'upper'));
      // Drop the cached wrappers, which would otherwise keep this whole run in memory while the next run starts.
      layers = undefined;
    },
    disposeState,
  };
  return protocol as TimedProtocol & MembershipProtocol;
}

/** Combines the `drawing` fields of both protocols. If both define edges, the upper protocol's edges are used. */
function mergeDrawings(upper: TimedProtocol, lower: MembershipProtocol): Drawing<State, Wrapped> {
  const layer = upper.drawing?.edges ? 'upper' : 'lower';
  const edges = { upper, lower }[layer].drawing?.edges;
  return {
    edges: edges && { name: edges.name, of: (state) => edges.of(state[layer]) },
    timerName: (timer) => describeTimer(toRecord(timer).isLower ? lower : upper, unwrap(timer)),
  };
}

function isNeighbor(node: Node, peer: number): boolean {
  const belief = node.beliefOf(peer);
  return belief === 'alive' || belief === 'suspect';
}

const unwrap = (wrapped: Wrapped): unknown =>
  typeof wrapped === 'number' ? wrapped : wrapped.value;

/**
 * Creates the node wrapper that is passed to the handlers of one of the two protocols. `toOuterKind` converts that
 * protocol's name for a message kind to the name used in the combined protocol.
 */
function createLayer(
  node: Node,
  isLower: boolean,
  overrides: Partial<Layer>,
  toOuterKind: (kind?: string) => string | undefined,
  addressOf: (peer: number) => number = () => 0,
): Layer {
  const isBare = (value: unknown): value is number => !isLower && typeof value === 'number';
  function wrap(peer: number, value: unknown): Wrapped {
    const to = addressOf(peer);
    if (to === 0 && isBare(value)) return value;
    const kind = toOuterKind(toRecord(value).kind as string | undefined);
    return to === 0 ? { kind, isLower, value } : { kind, isLower, value, to };
  }
  return {
    ...(node as unknown as Layer),
    send: (peer, message, bytes) => node.send(peer, wrap(peer, message), bytes),
    sendUrgent: (peer, message, bytes) => node.sendUrgent(peer, wrap(peer, message), bytes),
    dial: (peer, message, bytes) => node.dial(peer, wrap(peer, message), bytes),
    sendDatagram: (peer, message, bytes) => node.sendDatagram(peer, wrap(peer, message), bytes),
    setTimer: (delay, value) => node.setTimer(delay, isBare(value) ? value : { isLower, value }),
    ...overrides,
  };
}
