import { execFileSync } from 'node:child_process';
import * as fs from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { filesBelow, gossip, inFolder, KARATE, type Said } from '../command.fixture.ts';

const FILES = {
  'graphs/mine.csv': 'source,target\na,b\nb,c\nc,a\n',
  'latency.csv': 'from,to,ms\nx,x,1\nx,y,20\ny,x,20\ny,y,1\n',
  'nodes.csv': 'node,value\na,1\nb,2\nc,3\n',
  'study.yaml': 'graphs: [graphs/mine.csv]\nseed: 1\nrepetitions: 2\ntable: graphs/mine.csv\n',
  'code/even.mjs':
    "export default { summary: 'all alike', parameters: {}, measures: [], weigh() {} };\n",
  'karate.yaml': fs.readFileSync(KARATE, 'utf8'),
  'compose.yaml': 'services: {db: {image: postgres}}\n',
};
const GRAPH = '@/graphs/mine.csv';
const RUN = `run ${GRAPH} --seed 1 --repetitions 2 --results @/results`;
const onPosix = process.platform === 'win32' ? test.skip : test;

type Run = (line: string) => Promise<Said>;

/** In the command lines of `run`, @ is the folder. */
function withFiles(use: (run: Run, folder: string) => Promise<void>): () => Promise<void> {
  return () =>
    inFolder(FILES, (folder) =>
      use((line) => gossip(...line.split(' ').map((word) => word.replace(/^@/, folder))), folder),
    );
}

/** Checks that a command line is refused, and that it has neither changed nor stored anything. */
async function refuse(run: Run, folder: string, line: string, message: string): Promise<void> {
  const before = filesBelow(folder);
  const { code, stderr } = await run(line);
  assert.match(stderr, message, `${line}: ${stderr}`);
  assert.is(code, 2, line);
  assert.equal(filesBelow(folder), before, line);
}

test(
  'never replaces an input, even with --force',
  withFiles(async (run, folder) => {
    const compare = RUN.replace('run', 'compare');
    for (const line of [
      `measure ${GRAPH} --output ${GRAPH}`,
      'measure @/graphs --output @/code/../graphs/mine.csv',
      'measure @/karate.yaml --published --output @/karate.yaml',
      'configure @/karate.yaml --output @/karate.yaml',
      `${RUN} --protocol flood --latency @/latency.csv --trace @/latency.csv`,
      `${compare} --values @/nodes.csv --table @/nodes.csv`,
      'compare --node-table @/nodes.csv --protocol flood --results @/results --table @/nodes.csv',
      `${compare} --strategies @/code --algorithm even --report @/code/even.mjs`,
      'study @/study.yaml --results @/results',
      'study @/study.yaml --results @/results --report @/study.yaml',
    ])
      await refuse(run, folder, `${line} --force`, 'is an input of the command');
  }),
);

onPosix(
  'recognizes an input through links',
  withFiles(async (run, folder) => {
    fs.symlinkSync('graphs/mine.csv', join(folder, 'soft.csv'));
    fs.symlinkSync('graphs', join(folder, 'linked'));
    fs.linkSync(join(folder, 'graphs/mine.csv'), join(folder, 'hard.csv'));
    for (const name of ['soft.csv', 'hard.csv', 'linked/mine.csv']) {
      await refuse(run, folder, `measure ${GRAPH} --force --output @/${name}`, 'is an input');
      await refuse(run, folder, `measure @/${name} --force --output ${GRAPH}`, 'is an input');
    }
  }),
);

test(
  'keeps stored results',
  withFiles(async (run, folder) => {
    await run(`${RUN} --protocol flood`);
    const stored = `@/results/${fs.readdirSync(join(folder, 'results'))[0]}`;
    const manifest = `${stored}/manifest.json`;
    const table = '--format csv --output';
    await refuse(
      run,
      folder,
      `results @/results ${table} ${stored}/runs.csv --force`,
      'choose another name',
    );
    await refuse(run, folder, `run --from ${manifest} --trace ${manifest} --force`, 'is an input');
    await run(RUN.replace('@/results', '@/other'));
    await refuse(
      run,
      folder,
      `results @/other ${table} ${stored}/runs.csv --force`,
      'stored results',
    );
    for (const _ of ['first', 'again'])
      assert.is((await run(`results @/results ${table} @/results/runs.csv`)).code, 0);
  }),
);

test(
  'replaces a Compose file only with --force, and accepts the same bytes',
  withFiles(async (run, folder) => {
    const line = `configure ${GRAPH} --seed 1 --output @/compose.yaml`;
    await refuse(run, folder, line, 'add --force');
    assert.is((await run(`${line} --force`)).code, 0);
    assert.is((await run(line)).code, 0);
  }),
);

test(
  'refuses before the first run',
  withFiles(async (run, folder) => {
    const compare = RUN.replace('run', 'compare');
    for (const [line, message] of [
      [`${compare} --table @/latency.csv`, "lacks Gossip's mark of a table"],
      [`${compare} --report @/graphs`, 'this is a folder'],
      [`${compare} --report @/no/report.html`, 'there is no folder'],
      [`${compare} --figures @/compose.yaml`, 'there is no folder'],
      [
        `${compare} --report @/a.md --table @/code/../a.md --force`,
        '--report and --table both name',
      ],
      [`${RUN} --protocol flood --trace @/a --log @/a`, '--trace and --log both name'],
    ])
      await refuse(run, folder, line, message);
  }),
);

test(
  'writes all files of a folder or none, and leaves other files alone',
  withFiles(async (run, folder) => {
    const nodes = join(folder, 'code');
    const flags = '--seed 1 --format env --output @/code';
    fs.writeFileSync(join(nodes, 'node-30.env'), 'mine');
    await refuse(run, folder, `configure @/karate.yaml ${flags}`, 'node-30.env: this file exists');
    await run(`configure @/karate.yaml ${flags} --force`);
    assert.is((await run(`configure ${GRAPH} ${flags} --force`)).code, 0);
    assert.equal(Object.keys(filesBelow(nodes)), [
      'even.mjs',
      'node-0.env',
      'node-1.env',
      'node-2.env',
      'simulation.yaml',
    ]);
  }),
);

test(
  'does not give an archive the name of a table',
  withFiles(async (run, folder) => {
    await run(RUN);
    await refuse(
      run,
      folder,
      'results export @/results --output @/runs.csv',
      '--format csv --output',
    );
  }),
);

onPosix(
  'writes through a link, and keeps the permissions',
  withFiles(async (run, folder) => {
    const file = join(folder, 'private.json');
    fs.symlinkSync('private.json', join(folder, 'link'));
    await run(`measure ${GRAPH} --only density --output @/link`);
    fs.chmodSync(file, 0o640);
    await run(`measure ${GRAPH} --only diameter --output @/link`);
    assert.match(fs.readFileSync(file, 'utf8'), 'diameter');
    assert.is(fs.statSync(file).mode & 0o777, 0o640);
  }),
);

onPosix(
  'writes into a pipe instead of replacing it',
  withFiles(async (run, folder) => {
    const pipe = join(folder, 'pipe');
    execFileSync('mkfifo', [pipe]);
    const [text] = await Promise.all([
      readFile(pipe, 'utf8'),
      run(`measure ${GRAPH} --only density --output @/pipe`),
    ]);
    assert.match(text, 'density');
    assert.ok(fs.statSync(pipe).isFIFO());
  }),
);

test(
  'keeps a table to which a user has added a column',
  withFiles(async (run, folder) => {
    await run(RUN);
    const file = join(folder, 'out.csv');
    for (const line of [
      'results @/results --format csv --output @/out.csv',
      `measure ${GRAPH} --nodes --output @/out.csv`,
      `${RUN.replace('run', 'compare')} --table @/out.csv`,
    ]) {
      assert.is((await run(`${line} --force`)).code, 0, line);
      const table = fs.readFileSync(file, 'utf8');
      for (const [name, message] of [
        [',notes', 'has the column "notes", which would be lost'],
        [',graph', 'has the column "graph"'],
        [',upload', 'has the column "upload"'],
        [',', 'has a column without a name'],
        ['', 'has a column without a name'],
      ]) {
        fs.writeFileSync(file, table.replaceAll('\n', ',mine\n').replace(',mine', name));
        await refuse(run, folder, line, message);
      }
    }
  }),
);

test(
  'replaces a table with one that has more columns',
  withFiles(async (run, folder) => {
    for (const only of ['degree', 'degree,betweenness']) {
      const { code } = await run(`measure ${GRAPH} --nodes --only ${only} --output @/out.csv`);
      assert.is(code, 0);
      assert.match(await readFile(join(folder, 'out.csv'), 'utf8'), `graph,node,${only}\n`);
    }
  }),
);

test.run();
