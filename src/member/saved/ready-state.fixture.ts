/** For tests: lets a node answer at once, as after a restart, so that it need not wait until it may found a cluster. */
import { existsSync, writeFileSync } from 'node:fs';
import { createNodePlatform } from '../../node/node-platform.ts';
import type { NodeServiceOptions } from '../../node/options.ts';
import { createService } from '../../node/service.ts';
import { resolveOptions } from '../../node/settings.ts';
import { createMemoryTransport } from '../../transport/memory.ts';
import { locate } from '../../transport/names.ts';
import { formatState } from './format.ts';

/** Returns the text that a ready node with these options has saved before its first entry. All are of one cluster. */
async function createReadyState(options: NodeServiceOptions): Promise<string> {
  let text = '';
  const storage = { load: () => null, save: (saved: string) => (text = saved) };
  const idle = { period: 'manual', transport: createMemoryTransport(), stateFile: undefined };
  const node = await createService({ ...options, ...idle, storage }, createNodePlatform());
  await node.offer(node.value());
  const { name, settings, node: state, problem, entries } = JSON.parse(text);
  const seeds = resolveOptions(options).seeds.map(locate);
  const cluster = { identities: [1], seeds, wasReady: true };
  return formatState({ name, settings, node: state, problem }, { cluster, entries }).text;
}

/** Gives a node with a period that state, unless it has one. */
export async function withReadyState<Options extends NodeServiceOptions>(options: Options) {
  const {
    period,
    join,
    stateFile,
    storage = { load: () => null, save() {}, append() {} },
  } = options;
  if (period === undefined && join === undefined) return options;
  const text = await createReadyState(options);
  if (stateFile !== undefined) {
    if (!existsSync(stateFile)) writeFileSync(stateFile, text);
    return options;
  }
  const load = async () => (await storage.load()) ?? text;
  // A test may replace the methods of its storage later.
  return { ...options, storage: Object.assign(Object.create(storage), { load }) };
}
