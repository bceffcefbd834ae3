import { simulate } from 'gossip';
import type { Item, TimedNode, TimedProtocol } from 'gossip/protocols';

function forward(node: TimedNode<undefined, Item>, item: Item): void {
  for (const peer of node.sample(node.neighbors(), 4)) node.send(peer, item, node.itemBytes);
}

const four: TimedProtocol<undefined, Item> = {
  summary: 'a node forwards a new item to four random neighbors',
  publish: forward,
  receive(node, from, item) {
    if (node.deliver(item, from)) forward(node, item);
  },
};

for (const protocol of ['flood', 'four']) {
  const options = { nodes: 200, latency: '10ms..150ms', repetitions: 1, seed: 1 };
  const { rows } = await simulate({ ...options, protocol, protocols: { four } });
  const [{ delivered, delivery_p90_ms, bytes_per_item }] = rows;
  const share = (100 * delivered).toFixed(1);
  console.log(
    `${protocol}: ${share} % delivered, 90 % within ${delivery_p90_ms} ms, ${bytes_per_item.toFixed(0)} bytes per node and item`,
  );
}
