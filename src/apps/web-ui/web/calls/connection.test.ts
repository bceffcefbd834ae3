import { createRouterTransport } from '@connectrpc/connect';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { SimulationService } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { createSimulationClient } from './client.ts';
import { type ConnectionState, createConnection } from './connection.ts';
import { retrying, StreamEnded } from './retrying.ts';

/** A document that only knows whether it is visible. */
const page = Object.assign(new EventTarget(), { hidden: false });
Object.assign(globalThis, { document: page });

function show(isShown: boolean): void {
  page.hidden = !isShown;
  page.dispatchEvent(new Event('visibilitychange'));
}

/** Limit for events that must happen, in milliseconds. */
const DEADLINE = 120_000;

async function until(holds: () => boolean): Promise<void> {
  const end = performance.now() + DEADLINE;
  while (!holds()) {
    assert.ok(performance.now() < end, 'the expected state was not yet reached');
    await new Promise((resolve) => setTimeout(resolve, 1));
  }
}

/** Creates a connection to a server that closes its streams when `cut` is called. */
function connect() {
  let cut = () => {};
  let streams = 0;
  const open = { now: 0 };
  const transport = createRouterTransport((router) =>
    router.service(SimulationService, {
      async *watchServer(_, { signal }) {
        streams++;
        open.now++;
        try {
          yield { jobs: [{ id: `${streams}` }] };
          await new Promise<void>((resolve) => {
            cut = resolve;
            signal.addEventListener('abort', () => resolve());
          });
        } finally {
          open.now--;
        }
      },
    }),
  );
  const source = createConnection(createSimulationClient(transport));
  const comes = (holds: (now: ConnectionState) => boolean) => until(() => holds(source.now()));
  return { source, comes, open, cut: () => cut() };
}

test('reports and counts outages', async () => {
  const { source, comes, cut } = connect();
  assert.is(source.now().state, 'connecting');
  const stop = source.start();
  await comes(({ state }) => state === 'connected');
  assert.equal([source.now().version, source.now().jobs[0].id], [0, '1']);
  cut();
  await comes(({ state }) => state === 'away');
  assert.type(source.now().nextAttempt, 'number');
  assert.is(source.now().jobs[0].id, '1', 'known jobs stay visible');
  let asked = 0;
  const other = retrying(
    async () => {
      if (++asked === 1) throw new StreamEnded('away');
      return 'asked again at once';
    },
    { signal: new AbortController().signal, initialBackoffMs: 1e6 },
  );
  await comes(({ state }) => state === 'connected');
  assert.equal([source.now().version, source.now().jobs[0].id], [1, '2']);
  assert.is(await other, 'asked again at once');
  stop();
});

test('closes the stream while the page is hidden', async () => {
  const { source, comes, open } = connect();
  const stop = source.start();
  await comes(({ state }) => state === 'connected');
  assert.is(open.now, 1);
  show(false);
  await until(() => open.now === 0);
  assert.is(source.now().state, 'connected', 'hiding the web UI is not an outage');
  show(true);
  await comes(({ jobs }) => jobs[0].id === '2');
  assert.is(source.now().version, 0);
  stop();
});

test('an exported page does not wait for a server', async () => {
  const transport = createRouterTransport((router) => router.service(SimulationService, {}));
  const source = createConnection(createSimulationClient(transport));
  const states: string[] = [];
  const unsubscribe = source.subscribe(() => states.push(source.now().state));
  const stop = source.start();
  await until(() => states.length > 0);
  assert.equal(states, ['none']);
  unsubscribe();
  stop();
});

test.run();
