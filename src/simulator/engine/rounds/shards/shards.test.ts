import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { BASE } from '../../../model/configuration.fixture.ts';
import { PLAIN } from '../../../model/node/settings.ts';
import { PUSH_PULL } from '../../../model/protocols/index.ts';
import type { Link } from './shard.ts';
import { createShards } from './shards.ts';

test('an error in a protocol fails the rounds, also if a message from another host causes it', async () => {
  const protocol = {
    ...PUSH_PULL,
    hear() {
      throw new Error('hear failed');
    },
  };
  for (const schedule of ['ascending', 'synchronous'] as const) {
    const link: Link = {
      exchange(meeting, request, onReply) {
        const partner = shards.shardOf(meeting.partner)!;
        setImmediate(() => partner.receive(meeting, request, onReply));
      },
      announce: (...[, , onAnnounced]) => void setImmediate(onAnnounced),
    };
    const ranges = [0, 1, 2].map((first) => ({ first, end: first + 1 }));
    const behavior = { ...PLAIN, protocol };
    const shards = createShards({ ...BASE, schedule, behavior, ranges }, link);
    shards.reset(1, Float64Array.of(1, 2, 3));
    const error = await shards.runRounds(1, 2).catch((thrown) => thrown);
    assert.is(error.message, 'hear failed', schedule);
  }
});

test.run();
