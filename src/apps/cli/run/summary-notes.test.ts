import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { gossip, graphYaml, inFolder, KARATE, simulationYaml } from '../command.fixture.ts';

const ring = (count: number) =>
  Array.from({ length: count }, (_, node) => `${node} ${(node + 1) % count}\n`).join('');
const FILES = {
  'small.txt': ring(12),
  'again.txt': ring(12),
  'third.txt': ring(12),
  'fourth.txt': ring(12),
  'fifth.txt': ring(12),
  'large.txt': ring(200),
  'square.yaml': graphYaml('square', ['0 1 3', '1 2', '2 3', '3']),
  'drawn.yaml': simulationYaml('drawn', 'repetitions: 5\n  redraw: run\n  seed: 9'),
  'reseeded.yaml': simulationYaml(
    'reseeded',
    'repetitions: 5\n  redraw: run\n  algorithm: default_memory\n  seed: 2',
  ),
  'rumor.yaml': simulationYaml('rumor', 'repetitions: 5\n  start: source\n  redraw: graph'),
  'tired.yaml': simulationYaml(
    'tired',
    'repetitions: 5\n  start: source\n  interest: {after: blind}\n  redraw: graph',
  ),
};
const SAME_SIZE = ['small.txt', 'again.txt', 'third.txt', 'fourth.txt', 'fifth.txt'];
const TWO = ['--algorithm', 'default,default_memory'];

/** All possible notes, each with a part that identifies it. */
const SENTENCES = {
  t99: 't99: first round',
  tolerance: 'within the tolerance',
  speedUp: 'speed-up: mean rounds of default divided by the row',
  unpaired: 'Runs with a different seed from their baseline are not paired',
  noSpeedUp: 'A dash instead of a speed-up means',
  intervals: /^95 % intervals generalize to further runs/m,
  sameValues: 'with the same start values',
  newValues: 'each with newly drawn start values',
  sameNode: /from the same informed node\b/,
  sameNodes: 'from the same informed nodes',
  newNode: 'each from a newly drawn informed node',
  fewRuns: 'need at least 5 repetitions',
  sample: / to other graphs if the simulated graphs are a random sample/,
  fewGraphs: 'A confidence interval for the mean across graphs needs at least 5 graphs',
  sizes: 'If graphs differ in size',
  common: 'In the row for all graphs, the speed-up is the geometric mean',
  range: 'shows the range of the per-graph speed-ups',
  minimum: 'so about 1 % of the nodes start with the minimum',
  maximum: 'so about 1 % of the nodes start with the maximum',
  someLarge: 'so on graphs with at least 200 nodes about 1 %',
  agree: 'rounds until all nodes agree.',
  noSpreader: 'rounds until no node spreads the rumor.',
  eachEnd:
    'rounds until all nodes agree, or until no node spreads the rumor if nodes can lose interest.',
  residue: 'residue: share of nodes that never got the rumor.',
  messages: 'messages per node: all requests and replies',
  time: 'time: time, in rounds, at which 100 % of nodes hold the final value',
  size: 'size: estimated number of nodes',
  agreeUp: 'rounds until all nodes that are up agree.',
  fixed: 'rounds until the fixed end after round 3.',
  faults: /loss 0.1;.* partition \(?share 0.5/,
  reached: 'reached: share of all nodes that hold the final value at the end.',
  late: 'The partition in round 9000 had no effect on 30 of 30 runs, because those runs ended before it began.',
  nearMean:
    'With the protocol "push", nodes agree on a value that can differ greatly from the mean.',
} as const;
type Sentence = keyof typeof SENTENCES;

/** The sentences about the end of a run. Cases without one of them have `agree`. */
const ENDS: readonly Sentence[] = ['agree', 'noSpreader', 'eachEnd', 'agreeUp', 'fixed'];

/** The sentences that only --explain prints. */
const DEFINITIONS: readonly Sentence[] = [
  ...ENDS,
  'intervals',
  'sameValues',
  'newValues',
  'sameNode',
  'sameNodes',
  'newNode',
  't99',
  'tolerance',
  'speedUp',
  'fewGraphs',
  'common',
  'residue',
  'messages',
  'time',
  'size',
  'reached',
  'unpaired',
  'noSpeedUp',
];

/** Command lines with the exact set of sentences that apply to them. */
const CASES: readonly (readonly [args: readonly string[], sentences: readonly Sentence[]])[] = [
  [[KARATE], ['t99', 'intervals', 'newValues']],
  [
    [KARATE, '--redraw', 'graph'],
    ['t99', 'intervals', 'sameValues'],
  ],
  [
    [KARATE, '--start', 'numbers', '--redraw', 'run'],
    ['t99', 'intervals', 'sameValues'],
  ],
  [
    [KARATE, '--start', 'source'],
    ['t99', 'intervals', 'newNode'],
  ],
  [
    [KARATE, '--start', 'source', '--redraw', 'graph'],
    ['t99', 'intervals', 'sameNode'],
  ],
  [
    [KARATE, '--start', 'source', '--source', 'max-degree', '--redraw', 'run'],
    ['t99', 'intervals', 'sameNode'],
  ],
  [
    ['square.yaml', 'drawn.yaml', 'rumor.yaml'],
    ['t99', 'intervals', 'newValues', 'sameNode'],
  ],
  [
    [KARATE, '--repetitions', '4'],
    ['t99', 'fewRuns'],
  ],
  [[KARATE, '--max-rounds', '1', '--start', 'source'], []],
  [[KARATE, '--max-rounds', '1', '--start', 'source', ...TWO], []],
  [
    [KARATE, '--aggregate', 'mean'],
    ['t99', 'tolerance', 'intervals', 'newValues'],
  ],
  [
    [KARATE, ...TWO],
    ['t99', 'speedUp', 'intervals', 'newValues'],
  ],
  [SAME_SIZE, ['t99', 'intervals', 'newValues', 'sample']],
  [
    ['small.txt', 'again.txt'],
    ['t99', 'intervals', 'newValues', 'fewGraphs'],
  ],
  [
    ['small.txt', 'again.txt', ...TWO],
    ['t99', 'speedUp', 'intervals', 'newValues', 'fewGraphs', 'range'],
  ],
  [
    [...SAME_SIZE, ...TWO],
    ['t99', 'speedUp', 'intervals', 'newValues', 'sample', 'common'],
  ],
  [
    [KARATE, '--algorithm', 'default,default_complex_memory,weighted_factor'],
    ['t99', 'speedUp', 'intervals', 'newValues'],
  ],
  [
    ['small.txt', 'large.txt', ...TWO, '--repetitions', '4'],
    ['t99', 'speedUp', 'fewRuns', 'sizes', 'range', 'someLarge'],
  ],
  [['large.txt'], ['t99', 'intervals', 'newValues', 'minimum']],
  [
    ['large.txt', '--aggregate', 'maximum'],
    ['t99', 'intervals', 'newValues', 'maximum'],
  ],
  [
    ['large.txt', '--start', 'source'],
    ['t99', 'intervals', 'newNode'],
  ],
  [
    ['large.txt', '--aggregate', 'mean', '--tolerance', '0.9'],
    ['t99', 'tolerance', 'intervals', 'newValues'],
  ],
  [
    [KARATE, '--start', 'source', '--protocol', 'push', '--interest', 'feedback,counter,2'],
    ['intervals', 'newNode', 'noSpreader', 'residue', 'messages'],
  ],
  [
    ['square.yaml', 'rumor.yaml', 'tired.yaml'],
    ['t99', 'intervals', 'sameNode', 'eachEnd', 'residue', 'messages'],
  ],
  [
    ['square.yaml', 'tired.yaml', ...TWO],
    ['intervals', 'sameNode', 'noSpreader', 'residue', 'messages'],
  ],
  [
    ['square.yaml', 'drawn.yaml', 'reseeded.yaml'],
    ['t99', 'speedUp', 'unpaired', 'intervals', 'newValues'],
  ],
  [
    [
      KARATE,
      '--schedule',
      'asynchronous',
      '--start',
      'source',
      '--sources',
      '3',
      '--redraw',
      'graph',
    ],
    ['t99', 'intervals', 'sameNodes', 'agree', 'time'],
  ],
  [
    [KARATE, '--aggregate', 'mean', '--protocol', 'push-sum', '--start', 'source'],
    ['t99', 'tolerance', 'intervals', 'newNode', 'agree', 'messages', 'size'],
  ],
  [
    [KARATE, '--aggregate', 'mean', '--protocol', 'push', '--start', 'source', '--redraw', 'graph'],
    ['t99', 'tolerance', 'intervals', 'sameNode', 'agree', 'messages', 'nearMean'],
  ],
  [
    [KARATE, '--start', 'source', '--loss', '0.1', '--partition', '0.5@9000-9001'],
    ['t99', 'intervals', 'newNode', 'agreeUp', 'faults', 'reached', 'late'],
  ],
  // No run reaches 99 % of the nodes, so t99 has no column. All runs are alike, so there is no interval.
  [
    ['large.txt', '--start', 'source', '--until', 'fixed=3'],
    ['fixed', 'reached'],
  ],
];

for (const [args, sentences] of CASES) {
  const name = args.map((arg) => (arg === KARATE ? 'karate' : arg)).join(' ');
  const files = Object.fromEntries(Object.entries(FILES).filter(([file]) => args.includes(file)));
  test(`prints exactly the sentences that apply to ${name}`, () =>
    inFolder(files, async (folder) => {
      const paths = args.map((arg) => (Object.hasOwn(FILES, arg) ? join(folder, arg) : arg));
      const repetitions = args.some((arg) => /repetitions|yaml/.test(arg))
        ? []
        : ['--repetitions', '5'];
      // The flag would override the seed in the file.
      const seed = args.includes('reseeded.yaml') ? [] : ['--seed', '9'];
      async function check(flags: string[], expected: readonly Sentence[]): Promise<string> {
        const { code, stdout, stderr } = await gossip(
          'run',
          ...paths,
          ...repetitions,
          ...seed,
          '--history=none',
          '--results',
          join(folder, 'results'),
          ...flags,
        );
        assert.is(code, 0, stderr);
        const caption = stdout;
        const said = Object.entries(SENTENCES).filter(([, sentence]) =>
          typeof sentence === 'string' ? caption.includes(sentence) : sentence.test(caption),
        );
        assert.equal(said.map(([key]) => key).sort(), expected.toSorted(), caption);
        return caption;
      }
      const expected = sentences.some((sentence) => ENDS.includes(sentence))
        ? sentences
        : [...sentences, 'agree'];
      assert.not.match(await check(['--explain'], expected), '--explain');
      const short = await check(
        [],
        expected.filter((key) => !DEFINITIONS.includes(key)),
      );
      const isUsualEnd = expected.includes('agree') || expected.includes('agreeUp');
      assert.is(short.includes('Runs last until'), !isUsualEnd, short);
      assert.match(short, /\nUse --explain for details\.\n$/);
    }));
}

test.run();
