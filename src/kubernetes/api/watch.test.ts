import type { ServerResponse } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { seededDraw } from '../../base/statistics/seeded-draw.fixture.ts';
import { timedTest } from '../../server/within.fixture.ts';
import {
  type ApiCall,
  type ApiReply,
  cut,
  json,
  status,
  withApiServer,
} from './api-server.fixture.ts';
import type { KubeClient } from './client.ts';
import { CONFIG_MAP, type ConfigMap } from './kinds.ts';
import { type WatchAllOptions, type WatchTiming, watchAll } from './watch.ts';

const QUICK: WatchTiming = {
  stream: 3_600_000,
  resync: 3_600_000,
  initialBackoffMs: 2,
  maxBackoffMs: 20,
};

/** Returns an object in the namespace ns with this uid and version. */
const object = (name: string, version: number, uid = name): ConfigMap => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { namespace: 'ns', name, uid, resourceVersion: `${version}` },
});
const list = (version: number, ...items: ConfigMap[]) =>
  json({ metadata: { resourceVersion: `${version}` }, items });
const line = (type: string, object: object) => `${JSON.stringify({ type, object })}\n`;

/** Sends a stream of lines that then ends, breaks, or stays open. */
const stream =
  (lines: readonly string[], then: 'end' | 'cut' | 'hold'): ApiReply =>
  (response) => {
    response.writeHead(200);
    response.write(lines.join(''));
    response.flushHeaders();
    if (then === 'end') response.end();
    if (then === 'cut') setTimeout(() => response.destroy(), 10);
  };
const HOLD = stream([], 'hold');

/** The changes that a watch reported, as `name version uid` or `name gone`, and its notices. */
interface Reports {
  readonly changes: string[];
  readonly notices: string[];
  /** Waits for this change. */
  change(text: string): Promise<void>;
}

/** Watches a server that gives these answers to lists and watches in order, and repeats the last one. */
async function watching(
  { lists, watches }: { lists: readonly ApiReply[]; watches: readonly ApiReply[] },
  use: (
    reported: Reports,
    asked: readonly ApiCall[],
    objects: ReadonlyMap<string, ConfigMap>,
  ) => unknown,
  timing: Partial<WatchTiming> = {},
): Promise<void> {
  const next = { list: 0, watch: 0 };
  const answer = ({ query }: ApiCall) =>
    query.has('watch')
      ? watches[Math.min(next.watch++, watches.length - 1)]
      : lists[Math.min(next.list++, lists.length - 1)];
  await withApiServer(answer, async (cluster, asked) => {
    const reported = createReports();
    const { onChange, notices } = reported;
    const notice = (text: string) => notices.push(text);
    await whileWatching(cluster, { onChange, notice, timing: { ...QUICK, ...timing } }, (objects) =>
      use(reported, asked, objects),
    );
  });
}

/** Watches until the use ends, however it ends. */
async function whileWatching(
  cluster: KubeClient,
  options: Partial<WatchAllOptions<ConfigMap>> & Pick<WatchAllOptions<ConfigMap>, 'onChange'>,
  use: (objects: ReadonlyMap<string, ConfigMap>) => unknown,
): Promise<void> {
  const controller = new AbortController();
  const { signal } = controller;
  const shared = { namespaces: null, signal, timing: QUICK };
  const { synced, ended, objects } = watchAll(cluster, CONFIG_MAP, { ...shared, ...options });
  try {
    await synced;
    await use(objects);
  } finally {
    controller.abort();
    await ended;
  }
}

function createReports() {
  const changes: string[] = [];
  const notices: string[] = [];
  const onChange = (key: string, object: ConfigMap | null) => {
    const { uid, resourceVersion } = object?.metadata ?? {};
    changes.push(`${key.slice('ns/'.length)} ${object ? `${resourceVersion} ${uid}` : 'gone'}`);
  };
  const change = async (text: string) => {
    while (!changes.includes(text)) await sleep(2);
  };
  return { changes, notices, onChange, change };
}

const watchesIn = (asked: readonly ApiCall[]) =>
  asked.filter(({ query }) => query.has('watch')).map(({ query }) => query.get('resourceVersion'));

timedTest('lists objects, and then follows the changes', async () => {
  const changes = [
    line('ADDED', object('b', 11)),
    line('MODIFIED', object('a', 12)),
    line('DELETED', object('b', 13)),
    line('ADDED', object('c', 14)),
  ];
  const script = { lists: [list(10, object('a', 5))], watches: [stream(changes, 'hold')] };
  await watching(script, async ({ changes, notices, change }, asked, objects) => {
    await change('c 14 c');
    assert.equal(changes, ['a 5 a', 'b 11 b', 'a 12 a', 'b gone', 'c 14 c']);
    assert.equal([...objects.keys()], ['ns/a', 'ns/c']);
    const { query } = asked[1];
    assert.is(query.get('resourceVersion'), '10');
    assert.is(query.get('allowWatchBookmarks'), 'true');
    assert.ok(Number(query.get('timeoutSeconds')) > 0);
    assert.equal(notices, []);
  });
});

timedTest('continues from the last version or bookmark when a stream ends on time', async () => {
  const inTime: ApiReply = (response, { query }) => {
    response.write(line('BOOKMARK', { metadata: { resourceVersion: '50' } }));
    setTimeout(() => response.end(), Number(query.get('timeoutSeconds')) * 1000);
  };
  const next = stream([line('ADDED', object('b', 51))], 'hold');
  const script = { lists: [list(10, object('a', 5))], watches: [inTime, next] };
  await watching(
    script,
    async ({ changes, change }, asked) => {
      await change('b 51 b');
      assert.equal(changes, ['a 5 a', 'b 51 b']);
      assert.equal(watchesIn(asked), ['10', '50']);
      assert.is(asked.length, 3, 'one list');
    },
    { stream: 800 },
  );
});

timedTest('after a broken stream, a new list reports exactly the missed changes', async () => {
  const before = list(10, object('a', 5), object('b', 6), object('c', 7), object('d', 8));
  const after = list(
    20,
    object('a', 5),
    object('b', 16),
    object('c', 17, 'other'),
    object('e', 18),
  );
  const gone = { kind: 'Status', code: 410, reason: 'Expired', message: 'too old' };
  const broken: [string, ApiReply, number][] = [
    ['it ends silently', stream([], 'end'), 0],
    ['it is cut', stream([], 'cut'), 1],
    ['it is cut in a line', stream(['{"type":"ADDED","ob'], 'cut'), 1],
    ['it ends in a line', stream(['{"type":"ADDED","ob'], 'end'), 0],
    ['it is no JSON', stream(['<html>\n'], 'end'), 1],
    ['its version is forgotten', status(410, 'Expired'), 0],
    ['its version is forgotten meanwhile', stream([line('ERROR', gone)], 'end'), 0],
    ['the server fails', status(500, 'InternalError'), 1],
    ['the server is gone', cut, 1],
  ];
  for (const [what, answer, notices] of broken) {
    const script = { lists: [before, after], watches: [answer, HOLD] };
    await watching(script, async (reported, asked, objects) => {
      await reported.change('e 18 e');
      while (watchesIn(asked).length < 2) await sleep(2);
      const missed = ['d gone', 'b 16 b', 'c 17 other', 'e 18 e'];
      assert.equal(reported.changes, ['a 5 a', 'b 6 b', 'c 7 c', 'd 8 d', ...missed], what);
      assert.equal([...objects.keys()].sort(), ['ns/a', 'ns/b', 'ns/c', 'ns/e'], what);
      assert.equal(watchesIn(asked), ['10', '20'], what);
      // One notice for the failure, and one for the recovery.
      assert.is(reported.notices.length, 2 * notices, `${what}: ${reported.notices}`);
    });
  }
});

timedTest('logs an outage of the server once, and once when it is over', async () => {
  const away = [cut, status(503, ''), cut, status(403, 'Forbidden', 'not yet'), cut, cut];
  const script = {
    lists: [list(10, object('a', 5)), ...away, list(20, object('b', 15))],
    watches: [stream([], 'cut'), HOLD],
  };
  await watching(script, async ({ changes, notices, change }) => {
    await change('b 15 b');
    assert.equal(changes, ['a 5 a', 'a gone', 'b 15 b']);
    assert.is(notices.length, 2);
    assert.match(notices[0], /^cannot watch configmaps: \S+ does not answer .*; trying again …$/);
    assert.is(notices[1], 'the watch of configmaps has recovered');
  });
});

timedTest('a resync reports all objects, changed or not', async () => {
  const inTime: ApiReply = (response, { query }) => {
    setTimeout(() => response.end(), Number(query.get('timeoutSeconds')) * 1000);
    response.flushHeaders();
  };
  const lists = [
    list(10, object('a', 5), object('b', 6)),
    list(20, object('a', 5), object('c', 17)),
  ];
  await watching(
    { lists, watches: [inTime, HOLD] },
    async ({ changes, change }) => {
      await change('c 17 c');
      assert.equal(changes, ['a 5 a', 'b 6 b', 'b gone', 'a 5 a', 'c 17 c']);
    },
    { stream: 800, resync: 1 },
  );
});

timedTest('a list of one namespace removes no object of another', async () => {
  let lists = 0;
  const answer = ({ path, query }: ApiCall): ApiReply => {
    const [, namespace] = /namespaces\/([^/]+)/.exec(path) ?? [];
    if (query.has('watch')) return namespace === 'one' && lists < 4 ? stream([], 'end') : HOLD;
    lists++;
    assert.is(query.get('labelSelector'), 'app=x');
    const { metadata } = object('a', lists);
    return json({
      metadata: { resourceVersion: '1' },
      items: [{ metadata: { ...metadata, namespace } }],
    });
  };
  await withApiServer(answer, async (cluster) => {
    const changes: string[] = [];
    const onChange = (key: string, object: ConfigMap | null) =>
      changes.push(`${key} ${object ? 'there' : 'gone'}`);
    const options = { namespaces: ['one', 'on'], labels: { app: 'x' }, onChange };
    await whileWatching(cluster, options, async (objects) => {
      while (lists < 4) await sleep(2);
      assert.equal([...objects.keys()].sort(), ['on/a', 'one/a']);
      assert.not.ok(changes.some((change) => change.endsWith('gone')));
    });
  });
});

timedTest('stops at any time when the signal aborts, and rejects `synced`', async () => {
  for (const answer of [HOLD, cut, status(403, 'Forbidden')]) {
    await withApiServer(
      () => answer,
      async (cluster) => {
        const controller = new AbortController();
        const { signal } = controller;
        const options = { namespaces: null, onChange() {}, signal, timing: QUICK };
        const { synced, ended } = watchAll(cluster, CONFIG_MAP, options);
        setTimeout(() => controller.abort('enough'), 20);
        assert.is(await synced.catch((reason) => reason), 'enough');
        await ended;
        const late = watchAll(cluster, CONFIG_MAP, options);
        assert.is(await late.synced.catch((reason) => reason), 'enough');
        await late.ended;
      },
    );
  }
});

timedTest('cache and reported changes match the server, however streams end', async () => {
  for (const seed of [1, 2, 3]) {
    const server = unreliableServer(seededDraw(seed));
    await withApiServer(server.answer, async (cluster) => {
      const reported = new Map<string, string | undefined>();
      const onChange = (key: string, object: ConfigMap | null) => {
        if (object === null) assert.ok(reported.delete(key), 'only what was there goes');
        else reported.set(key, object.metadata?.resourceVersion);
      };
      const timing = { ...QUICK, initialBackoffMs: 1, maxBackoffMs: 2 };
      await whileWatching(cluster, { onChange, timing }, async (objects) => {
        for (let change = 0; change < 400 || server.ends() <= 10; change++) {
          server.change();
          if (change % 2 === 0) await sleep(1);
        }
        const text = (entries: Iterable<[string, string | undefined]>) =>
          JSON.stringify([...entries].sort());
        const known = () =>
          text([...objects].map(([key, { metadata }]) => [key, metadata?.resourceVersion]));
        while (known() !== text(server.state())) await sleep(2);
        assert.is(text(reported), text(server.state()));
        assert.ok(server.ends() > 10, `${server.ends()} streams ended early`);
      });
    });
  }
});

/** Creates a server with changing objects. It ends streams in all ways, expires versions, and sometimes fails. */
function unreliableServer(draw: () => number) {
  const objects = new Map<string, ConfigMap>();
  const log: { readonly version: number; readonly text: string }[] = [];
  const streams = new Set<ServerResponse>();
  let version = 1;
  let forgotten = 0;
  let ends = 0;

  const answer = ({ query }: ApiCall): ApiReply => {
    if (draw() < 0.1) return draw() < 0.5 ? cut : status(500, 'InternalError');
    if (!query.has('watch')) return list(version, ...objects.values());
    const since = Number(query.get('resourceVersion'));
    if (since < forgotten) return status(410, 'Expired');
    return (response) => {
      const missed = log.filter(({ version }) => version > since).map(({ text }) => text);
      response.writeHead(200);
      response.flushHeaders();
      response.write(missed.join(''));
      streams.add(response);
    };
  };

  function end(response: ServerResponse, text: string): void {
    streams.delete(response);
    ends++;
    const way = draw();
    if (way < 0.4) response.end();
    else if (way < 0.7) response.end(text.slice(0, draw() * text.length));
    else response.destroy();
  }

  return {
    answer,
    change() {
      const name = `${Math.floor(draw() * 8)}`;
      version++;
      const before = objects.get(name);
      const changed = object(name, version, before?.metadata?.uid ?? `${name}-${version}`);
      const goes = before !== undefined && draw() < 0.4;
      if (goes) objects.delete(name);
      else objects.set(name, changed);
      const text = line(goes ? 'DELETED' : before ? 'MODIFIED' : 'ADDED', changed);
      log.push({ version, text });
      if (draw() < 0.1) forgotten = version;
      for (const response of streams) {
        if (draw() < 0.15) end(response, text);
        else response.write(text);
      }
    },
    state: () =>
      [...objects].map(([name, { metadata }]): [string, string | undefined] => [
        `ns/${name}`,
        metadata?.resourceVersion,
      ]),
    ends: () => ends,
  };
}

test.run();
