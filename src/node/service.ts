import { GossipError, inputError } from '../base/errors/index.ts';
import type { Log } from '../base/log.ts';
import { createLastingMethods, type LastingMethods } from '../client/lasting.ts';
import { isPresent } from '../member/membership/member-list.ts';
import type { Entries } from '../member/store/entries.ts';
import { forProgram, throwForProgram } from '../server/call-error.ts';
import { fetchHandler } from '../server/http/connect/fetch.ts';
import { createAlgorithms } from '../strategies/algorithms.ts';
import { postWithFetch } from '../transport/http.ts';
import type { NodeController } from './controller/controller.ts';
import { createEntryFeed, toEntryInfo } from './entries/entry-service.ts';
import type { Feed } from './entries/feed.ts';
import { createMemberFeed } from './members/member-service.ts';
import { checkStateFile, openNode, type Platform } from './open-node.ts';
import type { EmbeddedNode, NodeServiceOptions } from './options.ts';
import { checkValue, resolveOptions } from './settings.ts';
import { createNodeSite } from './site.ts';

/** How long a node with a period may take to hand its entries over when it closes, in milliseconds. */
const CLOSE_DEADLINE = 5000;

/** Creates a node with a fetch handler, and starts its clock. Throws the errors of `resolveOptions` and `openNode`. */
export async function createService(
  options: NodeServiceOptions,
  platform: Platform,
): Promise<EmbeddedNode> {
  const opened = await openNode(resolveOptions(options), platform);
  const { controller, listener, settings } = opened;
  let closing: Promise<void> | undefined;
  await checkStateFile(opened).catch(async (error) => {
    await listener.close();
    throw error;
  });

  function close(): Promise<void> {
    closing ??= shutDown();
    return closing;
  }

  async function shutDown(): Promise<void> {
    await controller.stop(CLOSE_DEADLINE);
    await listener.close();
    await save();
  }

  async function save(): Promise<void> {
    const problem = await controller.save();
    if (problem !== null) throw new GossipError('failed', problem);
  }

  /** Changes the node for its program, and saves it, as the handler does for a caller. */
  async function change<Result>(apply: () => Result | Promise<Result>): Promise<Result> {
    if (closing !== undefined)
      throw new GossipError('failed', `the node ${settings.name} is closed`);
    try {
      return await apply();
    } catch (cause) {
      throwForProgram(cause);
    } finally {
      await save();
    }
  }

  function write(apply: (entries: Entries) => void | Promise<void>): Promise<void> {
    const applyNow = () => apply(controller.entries);
    return change(() => controller.waitToWrite()?.then(applyNow) ?? applyNow());
  }

  async function offer(value: number): Promise<number> {
    const problem = checkValue(value);
    if (problem !== null) throw inputError(`the offered value ${problem}`);
    return change(() => controller.offer(value));
  }

  const read = <Result>(look: (entries: Entries) => Result) =>
    forProgram(() => look(controller.entries));

  async function gossip(): Promise<void> {
    await change(controller.takeTurn);
  }

  async function stop(): Promise<void> {
    try {
      await (settings.onStop ?? close)();
    } catch (error) {
      // Nobody awaits this, and an unhandled rejection would end the caller's process.
      settings.log('the node failed to stop', { problem: `${error}` });
    }
  }

  const fetch = fetchHandler(createNodeSite(opened, stop, 'anyone'));
  controller.start();
  return {
    ...createLasting(controller, write, settings.log),
    fetch,
    close,
    offer,
    gossip,
    peerPort: listener.port,
    value: controller.node.value,
    ready: async () => controller.waitToRead(Infinity)?.catch(throwForProgram),
    put: (key, value, options) => write((entries) => entries.put(key, value, options)),
    delete: (key) => write((entries) => entries.delete(key)),
    write: (batch) => write((entries) => entries.write(batch)),
    get: (key) => read((entries) => entries.get(key))?.value,
    entries: (prefix = '') =>
      read(({ list }) => new Map(list(prefix).map(({ key, value }) => [key, value]))),
    listEntries: (prefix = '') => read(({ list }) => [...list(prefix).map(toEntryInfo)]),
    members() {
      if (settings.period === undefined)
        return [settings.name, ...controller.node.neighbors()].sort();
      return controller.members
        .list()
        .filter(isPresent)
        .map(({ name }) => name);
    },
    listMembers: () => read(controller.members.list),
    setTags: (tags) => change(() => controller.members.setTags(tags)),
  };
}

function createLasting(
  controller: NodeController,
  write: (apply: (entries: Entries) => void | Promise<void>) => Promise<void>,
  log: Log,
): LastingMethods {
  const entryFeed = createEntryFeed(controller);
  const memberFeed = createMemberFeed(controller);
  return createLastingMethods({
    async *watch(prefix, signal) {
      await controller.waitToRead()?.catch(throwForProgram);
      for await (const change of readFeed(entryFeed(prefix, signal)))
        yield change === 'synced' ? change : { key: change.key, value: change.value };
    },
    watchMembers: (signal) => readFeed(memberFeed('', signal)),
    put: ({ key, value, ttl }) => write((entries) => entries.put(key, value, { ttl })),
    delete: (key) => write((entries) => entries.delete(key)),
    closed: controller.stopping,
    onError: ({ message }) => log(message),
  });
}

async function* readFeed<Item>(items: ReturnType<Feed<Item>>): AsyncGenerator<Item | 'synced'> {
  try {
    for await (const item of items) if (item !== 'heartbeat') yield item;
  } catch (cause) {
    throwForProgram(cause);
  }
}

/** The platform of runtimes that have only web APIs. */
export const WEB_PLATFORM: Platform = {
  postExchange: postWithFetch,
  openStateFile({ nameOption }) {
    throw inputError(
      `this runtime cannot write the file of ${nameOption('stateFile')}: remove it, and pass the option storage`,
    );
  },
  openStrategies({ strategyDirectory, nameOption }) {
    if (strategyDirectory === undefined) return createAlgorithms();
    throw inputError(
      `this runtime cannot read the folder of ${nameOption('strategyDirectory')}: import the strategy, and pass it in the option strategies`,
    );
  },
};
