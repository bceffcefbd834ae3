// A node service in a Cloudflare Durable Object. wrangler.jsonc has its variables. With GOSSIP_PERIOD=manual, it needs no
// runner: from its first request on, an alarm starts its turns. Unlike a timer, an alarm outlasts an eviction.
// The state is one stored value, which Cloudflare limits to 2 MB. For more entries, split it among several keys.
import { createNodeService, type EmbeddedNode, readNodeOptions } from 'gossip/service';

// The parts of Cloudflare's API that this file uses. `wrangler types` generates all of them.
type Env = { HOSTNAME: string; NODE: { getByName(name: string): GossipNode } };
type Storage = {
  kv: { get(key: string): string | undefined; put(key: string, value: string): void };
  getAlarm(): Promise<number | null>;
  setAlarm(time: number): Promise<void>;
};

const PERIOD_MS = 1000;

/** Cloudflare runs at most one instance of this object, and evicts it when it is idle. */
export class GossipNode {
  readonly #node: Promise<EmbeddedNode>;
  readonly #storage: Storage;
  readonly #usesAlarm: boolean;

  constructor({ storage }: { storage: Storage }, env: Env) {
    const { kv } = storage;
    const options = readNodeOptions(env);
    this.#storage = storage;
    this.#usesAlarm = options.period === 'manual';
    this.#node = createNodeService({
      ...options,
      storage: { load: () => kv.get('state'), save: (state) => kv.put('state', state) },
      // There is no process to end, so the node stays ready for the next runner.
      onStop() {},
    });
  }

  async fetch(request: Request): Promise<Response> {
    if (this.#usesAlarm && (await this.#storage.getAlarm()) === null)
      await this.#storage.setAlarm(Date.now() + PERIOD_MS);
    return (await this.#node).fetch(request);
  }

  async alarm(): Promise<void> {
    // An earlier deployment may have set the alarm.
    if (!this.#usesAlarm) return;
    await this.#storage.setAlarm(Date.now() + PERIOD_MS);
    await (await this.#node).gossip();
  }
}

export default {
  fetch: (request: Request, env: Env): Promise<Response> =>
    env.NODE.getByName(env.HOSTNAME).fetch(request),
};
