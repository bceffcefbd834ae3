import { appendFileSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Command } from 'commander';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { slow } from '../../../base/slow.fixture.ts';
import { FAMILIES } from '../../../graph/generators/index.ts';
import { filesBelow, gossip, inFolder, wordsOf } from '../command.fixture.ts';
import { COMMANDS } from '../main.ts';
import { formatCommandPath } from '../program/help/documented-command.ts';
import { createProgram } from '../program/program.ts';

const FILES = {
  'ring.txt': 'a b\nb c\nc d\nd e\ne a\n',
  'study.yaml': 'graphs: [ring.txt]\nalgorithm: [default, untold]\nseed: 1\nrepetitions: 3\n',
};
const STORE = 'run @/ring.txt --loss 0,0.1 --seed 1 --repetitions 3 --results @/stored';
const TIMED = 'run --nodes 8 --items 1 --repetitions 1 --seed 1 --results @/timed --protocol';
const LIVE = `${TIMED} flood --live --on processes --processes 2 --warm-up 0s --duration 1s`;
const STUDY = 'study @/study.yaml --results @/studied';
const ASK_ONE = `--protocols "${fileURLToPath(new URL('../../../../examples/protocols', import.meta.url))}" --protocol ask-one`;

interface Case {
  /** A command line that writes to @/out, where @ is the folder of the test. */
  readonly line: string;
  /** Whether its files carry a mark. */
  readonly isMarked: boolean;
  /** A command line to run first, instead of STORE. */
  readonly before?: string;
  readonly isSlow?: boolean;
}

const marked = (line: string, more = {}): Case => ({ line, isMarked: true, ...more });
const edited = (line: string): Case => ({ line, isMarked: false });

/** Each flag or argument that names an output, with a case for each kind of file. */
const OUTPUTS: Readonly<Record<string, readonly Case[]>> = {
  'run --trace': [marked(`${TIMED} flood --trace @/out`)],
  'run --log': [marked(`${TIMED} flood --log @/out`)],
  'run --overlay': [marked(`${TIMED} plumtree+hyparview --overlay @/out.txt`)],
  'run --diagram': [
    marked(
      `run --nodes 8 --protocol flood --loss 0.9 --check delivery --only 1 --seed 1 --diagram @/out`,
    ),
  ],
  'run --save-latency': [marked(`${LIVE} --save-latency @/out`, { isSlow: true })],
  'fuzz --diagram': [
    marked(`fuzz ${ASK_ONE} --faults partition --seed 1 --diagram @/out`, { isSlow: true }),
  ],
  'compare --save-latency': [
    marked('compare @/timed --save-latency @/out', { before: LIVE, isSlow: true }),
  ],
  'compare --report': [marked('compare @/stored --report @/out')],
  'compare --figures': [marked('compare @/stored --figures @/out')],
  'compare --table': [
    ...['tex', 'md', 'csv'].map((end) => marked(`compare @/stored --table @/out.${end}`)),
    marked('compare @/stored --by loss --table @/out.csv'),
    marked('compare @/stored --require rounds<=9 --minimize rounds --table @/out.csv'),
    marked('compare @/timed --table @/out.csv', { before: LIVE, isSlow: true }),
  ],
  'study --report': [marked(`${STUDY} --report @/out`)],
  'study --figures': [marked(`${STUDY} --figures @/out`, { isSlow: true })],
  'study --table': [marked(`${STUDY} --table @/out.md`)],
  'study init file': [edited('study init @/out')],
  'generate FAMILY --output': ['out.gexf', 'out --count 2'].map((output) =>
    edited(`generate ring --node-count 5 --seed 1 --output @/${output}`),
  ),
  'measure --output': [
    ...['json', 'csv', 'table'].map((format) =>
      marked(`measure @/ring.txt --format ${format} --output @/out`),
    ),
    ...['csv.gz', 'parquet'].map((end) =>
      marked(`measure @/ring.txt --nodes --output @/out.${end}`),
    ),
    edited('measure @/ring.txt --published --output @/out'),
  ],
  'results --output': ['table', 'csv', 'json', 'parquet'].flatMap((format) => [
    marked(`results @/stored --format ${format} --output @/out`),
    marked(`results @/timed --format ${format} --output @/out`, { before: `${TIMED} flood` }),
  ]),
  'results export --output': [
    marked('results export @/timed --output @/out', { before: `${TIMED} flood` }),
  ],
  'page export --output': [marked('page export @/stored --output @/out', { isSlow: true })],
  'page playground --output': [marked('page playground --output @/out', { isSlow: true })],
  'configure --output': ['compose', 'kubernetes', 'env', 'json'].map((format) =>
    edited(`configure @/ring.txt --seed 1 --format ${format} --output @/out`),
  ),
  'certificates folder': [edited('certificates @/out')],
};

/** Flags that name an input, a storage of results, or no path at all, in every command that has them. */
const OTHER_FLAGS =
  `--assignment --from --measures --node-table --on --programs --protocols --results
  --strategies --tls-ca --tls-cert --tls-key --variables --visualize`.split(/\s+/);

const OTHERS = [
  ...['run', 'best', 'plan', 'measure', 'verify', 'cluster', 'configure', 'runner'].map(
    (command) => `${command} path`,
  ),
  ...['compare', 'results', 'results export', 'verify', 'page export'].map(
    (command) => `${command} where`,
  ),
  ...['study', 'strategies check', 'protocols check', 'results import', 'kv import'].map(
    (command) => `${command} file`,
  ),
  'generate --check',
  // It runs nothing.
  'plan --save-latency',
  // It needs hosts, and shares the code of `run`.
  'runner --save-latency',
  // It needs a node, so kv/command.test.ts tests it.
  'kv export --output',
];

/** Matches the name of a value that is a path, or the help of a flag that writes. */
const PATH = /<[^>]*(file|folder|dir|path|where|place|manifest|output)|^(where to )?(write|save)\b/;

/** Returns the flags and arguments that may name a path, in a command and its subcommands. */
function listPaths(command: Command): { name: string; word: string; command: Command }[] {
  const prefix = formatCommandPath(command).replace('gossip ', '');
  const isFamily = command.parent?.name() === 'generate' && command.name() in FAMILIES;
  const flags = command.options
    .filter(({ required, optional, argChoices }) => (required || optional) && !argChoices)
    .filter(({ flags, description }) => PATH.test(flags) || PATH.test(description))
    .map(({ long }) => long!);
  const parameters = command.registeredArguments
    .map((argument) => argument.name())
    .filter((name) => PATH.test(`<${name}>`));
  const own = [...flags, ...parameters].map((word) => ({
    name: `${isFamily ? 'generate FAMILY' : prefix} ${word}`,
    word,
    command,
  }));
  return [...own, ...command.commands.flatMap(listPaths)];
}

test('each path of each command is either tested as an output, or known to be none', async () => {
  const paths = listPaths(await createProgram(COMMANDS, '', {}, () => {}));
  const outputs = paths.filter(
    ({ name, word }) => !OTHER_FLAGS.includes(word) && !OTHERS.includes(name),
  );
  assert.equal([...new Set(outputs.map(({ name }) => name))].sort(), Object.keys(OUTPUTS).sort());
  for (const { name, command } of outputs)
    assert.ok(
      command.options.some(({ long }) => long === '--force'),
      `${name} lacks --force`,
    );
});

/** The modules that may change files, besides `writeOutputs`. */
const WRITERS = [
  // These fill the temporary file that `writeOutputs` gives them.
  'analysis/results/parquet.ts',
  'apps/cli/output/write-texts.ts',
  'apps/cli/results/command.ts',
  'apps/cli/run/trace.ts',
  // These write to a new temporary folder, a cache, or the termination log of a pod.
  'apps/cli/run/private-files.ts',
  'apps/cli/runner-command/pod-report.ts',
  'base/runtime/disk-cache.ts',
  'kubernetes/submit/fetch.ts',
  // The storage of a node's state, and that of results.
  'member/saved/state-file.ts',
  'storage/directory.ts',
  'storage/file-system.ts',
  // `npm run generate`.
  'kubernetes/operator/crd/write.ts',
];
const WRITING =
  /\b(writeFile|appendFile|createWriteStream|fileWriter|copyFile|cp|rename|rm|unlink|truncate)(Sync)?\(|\bopen(Sync)?\([^)]*'(w|a|r\+)/;

test('no other module changes files', () => {
  const source = fileURLToPath(new URL('../../..', import.meta.url));
  const writers = readdirSync(source, { recursive: true, encoding: 'utf8' })
    .filter((file) => /(?<!\.(test|fixture|conformance))\.ts$/.test(file))
    .filter((file) => {
      const text = readFileSync(join(source, file), 'utf8');
      return /'(node:fs|hyparquet-writer)/.test(text) && WRITING.test(text);
    })
    .map((file) => file.replaceAll(sep, '/'));
  assert.equal(writers.sort(), [...WRITERS, 'apps/cli/output/write-outputs.ts'].sort());
});

for (const { line, isMarked, before = STORE, isSlow } of Object.values(OUTPUTS).flat()) {
  (isSlow ? slow(test) : test)(`${line} destroys no file`, () =>
    inFolder(FILES, async (folder) => {
      const run = (text: string) =>
        gossip(...wordsOf(text).map((word) => word.replace(/^@/, folder)));
      const listOutputs = () => Object.keys(filesBelow(folder)).filter((file) => /^out/.test(file));
      if (/@\/(stored|timed) --(?!protocol)/.test(line)) await run(before);
      const first = await run(line);
      const files = listOutputs().map((file) => join(folder, file));
      assert.ok(files.length > 0, first.stderr);

      for (const file of files) appendFileSync(file, '\0');
      const again = await run(line);
      assert.is(again.code, isMarked ? first.code : 2, again.stderr);
      assert.is(again.stderr.includes('--force'), !isMarked, again.stderr);

      for (const file of files) writeFileSync(file, 'mine');
      const refused = await run(line);
      assert.match(refused.stderr, 'add --force to replace it');
      assert.is(refused.code, 2);
      for (const file of files) assert.is(readFileSync(file, 'utf8'), 'mine');

      assert.is((await run(`${line} --force`)).code, first.code);
      for (const file of files) assert.is.not(readFileSync(file, 'utf8'), 'mine');
      assert.not.match(Object.keys(filesBelow(folder)).join(), '.tmp');
    }),
  );
}

test.run();
