// A node service in a Cloudflare Durable Object. wrangler.jsonc has its variables. With GOSSIP_PERIOD=manual, it needs no
// runner: from its first request on, an alarm starts its turns. Unlike a timer, an alarm outlasts an eviction.
// StopApplication then stops the node until the next deployment.
import { createNodeService, type EmbeddedNode, readNodeOptions } from 'gossip/service';
import { createSplitStorage, type DurableStorage } from './durable-storage.ts';

type Context = { storage: DurableStorage; waitUntil(work: Promise<unknown>): void };
type Env = {
  HOSTNAME: string;
  ALARM_MS?: string;
  DEPLOYMENT: { id: string };
  NODE: { getByName(name: string): GossipNode };
};

// Long enough for the free plan (docs/guides/node-service.md), and shorter than the 10 s after which an idle object is
// evicted. New entries do not wait for a turn.
const DEFAULT_ALARM_MS = 8000;

/** Cloudflare runs at most one instance of this object, and evicts it when it is idle. */
export class GossipNode {
  readonly #context: Context;
  readonly #env: Env;
  readonly #usesAlarm: boolean;
  readonly #node: Promise<EmbeddedNode>;

  constructor(context: Context, env: Env) {
    const options = readNodeOptions(env);
    this.#context = context;
    this.#env = env;
    this.#usesAlarm = options.period === 'manual';
    this.#node = createNodeService({
      ...options,
      storage: createSplitStorage(context.storage),
      onStop: () => this.#stop(),
    });
  }

  async fetch(request: Request): Promise<Response> {
    if (this.#isStopped())
      return new Response('the node was stopped: deploy it again\n', { status: 503 });
    if (this.#usesAlarm && (await this.#context.storage.getAlarm()) === null)
      await this.#setAlarm();
    return (await this.#node).fetch(request);
  }

  async alarm(): Promise<void> {
    // The alarm may be that of an earlier deployment.
    if (!this.#usesAlarm || this.#isStopped()) return;
    await this.#setAlarm();
    // The next alarm waits for this method, so it must not wait for a frozen neighbor.
    this.#context.waitUntil((await this.#node).gossip());
  }

  #setAlarm(): Promise<void> {
    const delay = Number(this.#env.ALARM_MS ?? DEFAULT_ALARM_MS);
    return this.#context.storage.setAlarm(Date.now() + delay);
  }

  async #stop(): Promise<void> {
    // A node without an alarm costs nothing while idle, so it stays ready for the next runner.
    if (!this.#usesAlarm) return;
    this.#context.storage.kv.put('stopped', this.#env.DEPLOYMENT.id);
    await (await this.#node).close();
  }

  #isStopped(): boolean {
    return this.#context.storage.kv.get('stopped') === this.#env.DEPLOYMENT.id;
  }
}

export default {
  fetch: (request: Request, env: Env): Promise<Response> =>
    env.NODE.getByName(env.HOSTNAME).fetch(request),
};
