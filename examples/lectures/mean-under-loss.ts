// Which protocol still finds the mean of all values if a tenth of the messages is lost?
import { simulate } from 'gossip';

const nodes = Array.from({ length: 100 }, (_, node) => node);
const lattice = [1, 2, 7].flatMap((step) => nodes.map((node) => `${node} ${(node + step) % 100}`));
const options = { aggregate: 'mean', until: { fixed: 400 }, redraw: 'graph', seed: 1 } as const;
// All runs begin with the same values, whose mean is what a run without faults finds.
const { rows: exact } = await simulate(lattice.join('\n'), { ...options, repetitions: 1 });
console.log('protocol       mean error after 400 rounds  with 10 % of the messages lost');
for (const protocol of ['push-pull', 'push-sum', 'flow-updating']) {
  const errors: string[] = [];
  for (const loss of [0, 0.1]) {
    const { rows } = await simulate(lattice.join('\n'), {
      ...options,
      protocol,
      faults: { loss },
    });
    const error = rows.reduce((sum, { value }) => sum + Math.abs(value! - exact[0].value!), 0);
    errors.push((error / rows.length).toFixed(3));
  }
  console.log(protocol.padEnd(14), errors[0].padStart(27), errors[1].padStart(31));
}
