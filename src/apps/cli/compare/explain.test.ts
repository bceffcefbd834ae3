import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { gossip, inFolder, KARATE } from '../command.fixture.ts';

const FEW = '--repetitions 5 --seed 1 --jobs 1';
const POINTER = /\nUse --explain for details\.\n$/;
const FLOOD = '--nodes 20 --protocol flood,gossipsub --peers 4 --items 2 --warm-up 3s';

async function printed(...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await gossip(...args);
  assert.is(code, 0, stderr);
  return stdout;
}

const tablesIn = (text: string) => text.split('\n\n').filter((part) => part.includes('─'));

/** Command lines, with what their short caption must say, and what only --explain says. */
const CASES = [
  [
    'compare KARATE --algorithm default,default_memory',
    /^karate; 5 runs each/m,
    /newly drawn start values.*^p: p-value/ms,
  ],
  ['compare KARATE --until fixed=3', /^Runs last until the fixed end/m, /^rounds: mean/m],
  [
    'run KARATE --crash 0,0.15@2 --loss 0,0.1',
    /^Runs last until all nodes that are up agree, or until no value can change\.$/m,
    /^rounds: mean/m,
  ],
  [
    'run KARATE --start source --sources 33 --fan-out 5',
    /took 1 round in all 5 runs/,
    /^rounds: mean/m,
  ],
  ['compare KARATE --loss 0,0.2', /5 runs each; seed 1\./, /Student's t/],
  [
    'compare KARATE --fan-out 1,2 --require rounds<=9 --no-exit-code',
    /more runs are needed/,
    /no rare outliers.*Bonferroni/s,
  ],
  [
    `compare ${FLOOD} --partition 0.5@0s-60s`,
    /Means of delivery times leave out the missing/,
    /^delivered: /m,
  ],
  [
    `run ${FLOOD} --partition 0.5@0s-60s`,
    /Means of delivery times leave out the missing/,
    /^delivered: /m,
  ],
  [`run ${FLOOD}`, /^Bytes and messages are sent per node\.$/m, /transport headers/],
] as const;

for (const [line, kept, defined] of CASES) {
  test(`${line} keeps its caveats, and leaves definitions to --explain`, () =>
    inFolder({}, async (folder) => {
      const words = `${line} ${FEW}`.split(' ').map((word) => (word === 'KARATE' ? KARATE : word));
      const short = await printed(...words, '--results', folder);
      const explained = await printed(...words, '--results', folder, '--explain');
      assert.match(short, kept);
      assert.match(short, POINTER);
      const headline = short.split('\n\n')[0];
      assert.ok(
        headline.includes('─') || headline.split(/\.(?:\s|$)/).filter(Boolean).length <= 2,
        headline,
      );
      assert.not.match(short, defined);
      assert.match(explained, defined);
      assert.not.match(explained, POINTER);
      assert.equal(tablesIn(short), tablesIn(explained));
    }));
}

test('a study and its stored results take --explain, and Markdown has definitions without it', () =>
  inFolder(
    {
      'study.yaml': `graphs: ${JSON.stringify(KARATE)}\nrepetitions: 5\n`,
    },
    async (folder) => {
      const results = join(folder, 'results');
      const study = ['study', join(folder, 'study.yaml'), '--results', results];
      for (const command of [study, ['compare', results]]) {
        assert.match(await printed(...command), POINTER);
        assert.match(await printed(...command, '--explain'), 'rounds: mean number');
        assert.match(await printed(...command, '--format', 'markdown'), 'rounds: mean number');
      }
    },
  ));

test.run();
