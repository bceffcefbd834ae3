import reliable from './reliable.ts';

// The reliable broadcast with a bounded queue of unacknowledged items. Its retry loop blocks forever if that is full.
const CAPACITY = 100;

export default {
  ...reliable,
  timeout(node, due) {
    const { log, links } = node.state;
    const isFull = [...links.values()].some(({ acked }) => log.length - acked > CAPACITY);
    if (!isFull) reliable.timeout(node, due);
  },
} satisfies typeof reliable;
