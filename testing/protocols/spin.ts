// Floods, and also picks one peer other than the sender. That loop never ends if there is none.
export default {
  summary: 'floods',
  publish(n, i) {
    for (const p of n.neighbors()) n.send(p, i, 8);
  },
  receive(n, from, i) {
    if (!n.deliver(i, from)) return;
    const all = n.neighbors();
    let p: number;
    do p = all[Math.floor(n.random() * all.length)];
    while (p === from);
    for (const q of all) n.send(q, i, 8);
  },
};
