import { createServer } from 'node:http';
import { connect } from 'gossip/client';
import { createNodeService, readNodeOptions } from 'gossip/service';

const [name, port] = process.argv.slice(2);
const { GOSSIP_NODE, GOSSIP_TOKEN } = process.env;
// Beside a node, or with a node inside this process. All that follows is the same.
const cluster = GOSSIP_NODE
  ? connect(GOSSIP_NODE.split(','), { token: GOSSIP_TOKEN })
  : await createNodeService(readNodeOptions(process.env));
await cluster.ready();

const services = await cluster.mirror('services/');
const flags = await cluster.mirror('flags/');
const server = createServer((_, response) => {
  const theme = flags.get('flags/dark') === 'on' ? 'dark' : 'light';
  response.end(`${name} is ${theme}, and knows ${[...services.values()].sort().join(' ')}\n`);
}).listen(Number(port), '127.0.0.1');

// If this process is killed, its entry expires.
const registration = await cluster.register(`services/${name}`, `127.0.0.1:${port}`, { ttl: '5s' });
process.once('SIGTERM', async () => {
  await registration.close();
  await cluster.close();
  server.close();
});
