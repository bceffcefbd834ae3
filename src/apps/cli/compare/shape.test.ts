import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { compareRows, summarizeRows } from './rows.fixture.ts';

const SWIM = '--nodes 12 --protocol swim --latency 1ms --rolling-restart';
const ROLLOUT = 'all@10s:batch=2:down=7s:wait=30s:stagger=0s';
const SHORT = 'all@1s:batch=4:wait=5s';

/** Returns the paragraphs of the answer that `ask` gives. */
async function print(ask, flags, repetitions = 5) {
  const { text } = await ask(`${flags} --repetitions ${repetitions}`);
  return text.split('\n\n');
}

const tablesIn = (paragraphs) => paragraphs.filter((text) => text.includes('─'));

test('run and compare say whether a graceful leave helps, above a table that starts with it', async () => {
  for (const ask of [summarizeRows, compareRows]) {
    const parts = await print(ask, `${SWIM} ${ROLLOUT}:leave=false,${ROLLOUT}:leave=true`, 10);
    assert.is(
      parts[0],
      'With leaves, no running node was declared dead, but without leaves, 0.8 were per rollout.',
    );
    assert.match(
      tablesIn(parts)[0],
      /^rolling restart leave +false +true\n.*\nfalse deaths\/run +0\.8 +0\n/,
    );
    assert.match(parts.at(-1), /^12 nodes; /, 'no warning');
  }
});

test('a rollout is not ranked by how soon its restarts are taken for crashes', async () => {
  const parts = await print(compareRows, `${SWIM} ${SHORT}:down=1s,${SHORT}:down=20s`, 8);
  assert.match(
    parts[0],
    /all peers took for a failure rises from 0 % .* to 100 % with rolling restart down 20s/,
  );
  assert.match(tablesIn(parts)[0], /^rolling restart down +false deaths\/run/);
  assert.not.match(parts.at(-1), '--duration');
});

test('a default is shown by its value, and JSON keeps its level', async () => {
  const line = `${SWIM} ${SHORT}:leave=true,${SHORT}:leave=true:grace=2s`;
  assert.not.match((await print(compareRows, line)).join(), 'none');
  const { answer } = JSON.parse((await print(compareRows, `${line} --format json`))[0]);
  assert.equal(
    answer.tables[0].rows.map(([{ text, value }]) => [text, value]),
    [
      ['1s', 'none'],
      ['2s', 2000],
    ],
  );
  const abrupt = await print(summarizeRows, `${SWIM} ${SHORT},${SHORT}:leave=true:grace=2s`);
  assert.match(tablesIn(abrupt)[0], /^rolling restart grace +none +2s$/m);
});

test('a pipe gets every column of a long table, within 120 characters', async () => {
  const line =
    '--nodes 12 --protocol gossipsub --parameter d=3,4,5,6,7,8 --items 2 --warm-up 2s --latency regions';
  const lines = tablesIn(await print(compareRows, line)).flatMap((table) => table.split('\n'));
  assert.ok(lines.every(({ length }) => length <= 120));
  const { answer } = JSON.parse((await print(compareRows, `${line} --format json`))[0]);
  for (const cells of answer.tables.at(-1).rows) {
    const own = lines.filter((text) => text.includes(cells[1].text)).join();
    for (const { text } of cells) assert.match(own, text);
  }
});

/** Flags, and what the headline must say lest its reader draw the wrong conclusion. */
const PITFALLS = [
  [
    `${SWIM} all@10s:batch=4:down=30s:leave=true:stagger=0s,all@10s:batch=4:down=30s:stagger=0s`,
    /^Some peer took 1\.7 % .* with leaves, and all peers took 100 % without leaves/,
  ],
  [`${SWIM} ${SHORT},all@1s:batch=12:wait=5s`, /takes all 12 nodes down at once/],
  [
    '--nodes 8 --protocol swim --preset lan,memberlist --partition 0.5@20s-90s --crash 1@1s',
    /memberlist\)?, 10 of 10 runs ended before views agreed/,
  ],
  [
    '--nodes 50 --start source --until fixed=4 --protocol push,push-pull',
    /^The mean share of nodes reached is [\d.]+ % with push-pull and/,
  ],
  ['--nodes 8 --protocol flood,plumtree --deadline 10ms --items 3', /in time.* 0 %/],
  [
    '--nodes 12 --protocol plumtree,gossipsub --churn 0.3:10s/20s',
    /With plumtree, surviving nodes got 95\.7 % .*, against 99\.15 % with gossipsub/,
  ],
  ['--nodes 30 --aggregate mean --loss 0,0.3', /end with the right mean/],
];

for (const [flags, expected] of PITFALLS) {
  test(`the headline of ${flags} hides nothing`, async () => {
    for (const ask of [summarizeRows, compareRows]) {
      const [headline] = await print(ask, flags, 10);
      assert.match(headline, expected);
    }
  });
}

test.run();
