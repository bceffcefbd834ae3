import { compare } from 'gossip';

const { headline, tables } = await compare({
  nodes: 50,
  latency: 'regions',
  protocol: ['flood', 'gossipsub', 'plumtree'],
  faults: { loss: [0, 0.01] },
  require: 'delivery_p99_ms<=0.5s',
  minimize: 'bytes_per_item',
  repetitions: 40,
  seed: 1,
});
console.log(headline.join('\n'));

const [{ columns, rows }] = tables;
const bytes = columns.findIndex(({ id }) => id === 'bytes_per_item');
const { value, text } = rows[0][bytes];
console.log(`The first row costs ${text}, or ${Number(value).toFixed(1)} ${columns[bytes].unit}.`);
