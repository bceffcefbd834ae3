import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import {
  edgeList,
  filesBelow,
  gossip,
  inFolder,
  timeless,
} from '../../src/apps/cli/command.fixture.ts';
import { deriveKey, sequence } from '../../src/base/random/index.ts';
import { randomRegular } from '../../src/graph/generators/index.ts';

test('worker threads do not change the results', () =>
  inFolder({}, async (folder) => {
    // 17 runs of 120,000 nodes are enough for worker threads.
    const graph = join(folder, 'regular.txt');
    writeFileSync(graph, edgeList(randomRegular(120_000, 4, sequence(deriveKey([1])))));
    const simulate = async (jobs: string) => {
      const results = join(folder, jobs);
      const { code, stdout, stderr } = await gossip(
        'run',
        graph,
        '--seed',
        '3',
        '--repetitions',
        '17',
        '--max-rounds',
        '3',
        '--schedule',
        'shuffled',
        '--jobs',
        jobs,
        '--results',
        results,
      );
      assert.is(code, 0, stderr);
      return { stdout, files: timeless(filesBelow(results)) };
    };
    const alone = await simulate('1');
    const threads = await simulate('2');
    assert.ok(Object.keys(alone.files).length > 17);
    assert.equal(threads, alone);
  }));

test.run();
