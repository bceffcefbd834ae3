// A node service in a Cloudflare Durable Object. wrangler.jsonc has its variables.
import { createNodeService, type RunningNode, readNodeOptions } from 'gossip/service';

// The parts of Cloudflare's API that this file uses. `wrangler types` generates all of them.
type Env = { HOSTNAME: string; NODE: { getByName(name: string): GossipNode } };
type State = {
  storage: { kv: { get(key: string): string | undefined; put(key: string, value: string): void } };
};

/** Cloudflare runs at most one instance of this object, and evicts it when it is idle. */
export class GossipNode {
  readonly #node: Promise<RunningNode>;

  constructor({ storage: { kv } }: State, env: Env) {
    this.#node = createNodeService({
      ...readNodeOptions(env),
      storage: { load: () => kv.get('state'), save: (state) => kv.put('state', state) },
      // There is no process to end, so the node stays ready for the next runner.
      onStop() {},
    });
  }

  async fetch(request: Request): Promise<Response> {
    return (await this.#node).fetch(request);
  }
}

export default {
  fetch: (request: Request, env: Env): Promise<Response> =>
    env.NODE.getByName(env.HOSTNAME).fetch(request),
};
