// swim, with only the events that the real library has: a suspected member is reported as alive.
import swim from '../../../../src/simulator/model/protocols/builtin/swim/swim.ts';

type Node = Parameters<typeof swim.receive>[0];

const hideSuspicions = (node: Node): Node => ({
  ...node,
  believe: (peer, belief, address) =>
    node.believe(peer, belief === 'suspect' ? 'alive' : belief, address),
});

export default {
  ...swim,
  receive: (node, from, message) => swim.receive(hideSuspicions(node), from, message),
  timeout: (node, timer) => swim.timeout(hideSuspicions(node), timer),
} satisfies typeof swim;
