import { K } from '../lib/k.ts';

const tell = (n, item) => {
  for (const p of n.sample(n.neighbors(), K)) n.send(p, item, n.itemBytes);
};
export default {
  summary: 'tells K',
  publish: tell,
  receive(n, from, item) {
    if (n.deliver(item, from)) tell(n, item);
  },
};
