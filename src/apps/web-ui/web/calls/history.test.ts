import { Code, ConnectError, createClient, createRouterTransport } from '@connectrpc/connect';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import {
  type HistoryPart,
  SimulationService,
} from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { createHistoryEncoder } from '../../replay/index.ts';
import { emptyHistory, type HistoryLoad, loadHistory } from './history.ts';

const LAST = 4;

/** Returns one part per round of two nodes. The second node holds 9 until the last round. */
function parts(): HistoryPart[] {
  const start = Float64Array.of(1, 9);
  const encoder = createHistoryEncoder({
    aggregate: 'minimum',
    tolerance: 0,
    start,
    lastRound: LAST,
  });
  return Array.from({ length: LAST + 1 }, (_, round) => {
    const values = round < LAST ? start : Float64Array.of(1, 1);
    return encoder.add(round, values) ?? encoder.flush()!;
  });
}

/** Loads a history from a server whose streams end after these numbers of parts, with these errors. */
async function read(...streams: { parts: number; error?: ConnectError }[]) {
  const waiting = streams.values();
  const transport = createRouterTransport(({ service }) =>
    service(SimulationService, {
      async *readHistory() {
        const { parts: count, error } = waiting.next().value!;
        for (const part of parts().slice(0, count)) yield { part };
        if (error !== undefined) throw error;
      },
    }),
  );
  const place = { folder: 'a-1', graph: 'pair', execution: 1, run: 1 };
  const reading: HistoryLoad = { place, known: emptyHistory() };
  const seen: number[] = [];
  await loadHistory(reading, {
    client: createClient(SimulationService, transport),
    signal: new AbortController().signal,
    changed: () => seen.push(reading.known.decoder.rounds.length),
    most: 2 ** 20,
  });
  return { known: reading.known, seen };
}

const cut = new ConnectError('the connection was cut', Code.Unavailable);

test('loads a history part by part', async () => {
  const { known, seen } = await read({ parts: LAST + 1 });
  assert.ok(known.isWhole);
  assert.equal(seen, [1, 2, 3, 4, 5, 5]);
  assert.equal(
    known.decoder.rounds.map(({ distinct }) => distinct),
    [2, 2, 2, 2, 1],
  );
});

test('starts again after a lost connection, and never shows less than before', async () => {
  const { known, seen } = await read(
    { parts: 3, error: cut },
    { parts: 2, error: cut },
    { parts: LAST + 1 },
  );
  assert.ok(known.isWhole);
  assert.equal(
    seen,
    seen.toSorted((a, b) => a - b),
  );
  assert.is(known.decoder.rounds.length, LAST + 1);
});

test('reports errors of the server without retrying', async () => {
  const error = new ConnectError('there is no such run', Code.NotFound);
  const { known } = await read({ parts: 0, error });
  assert.is(known.error, 'there is no such run');
  assert.not.ok(known.isWhole);
});

test('rejects invalid histories', async () => {
  const transport = createRouterTransport(({ service }) =>
    service(SimulationService, {
      async *readHistory() {
        yield { part: { ...parts()[1], beginning: undefined } };
      },
    }),
  );
  const place = { folder: 'a-1', graph: 'pair', execution: 1, run: 1 };
  const reading: HistoryLoad = { place, known: emptyHistory() };
  await loadHistory(reading, {
    client: createClient(SimulationService, transport),
    signal: new AbortController().signal,
    changed: () => {},
    most: 2 ** 20,
  });
  assert.match(reading.known.error!, /invalid run history/);
});

test.run();
