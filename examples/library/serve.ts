import process from 'node:process';
import { serve } from '@hono/node-server';
import { createNodeService, readNodeOptions } from 'gossip/service';

const node = await createNodeService({ ...readNodeOptions(process.env), onStop });
const port = Number(process.env.PORT ?? 8101);
const server = serve({ fetch: node.fetch, hostname: '127.0.0.1', port });

async function onStop(): Promise<void> {
  await node.close();
  server.close();
}
