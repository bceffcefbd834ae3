import { globSync, readFileSync, rmSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { csvRecords } from '../../../simulator/results/index.ts';
import { simulate } from '../../library/index.ts';
import {
  filesBelow,
  gossip,
  graphYaml,
  inFolder,
  simulationYaml,
  timeless,
  unstoreGraphs,
} from '../command.fixture.ts';

/** Parts of 3, 5 and 2 nodes. */
const ISLANDS = 'kim lee\nann bob\nbob cid\ncid ann\ncid dan\ndan eve\nlee max\nyan zoe\n';
const LARGEST = 'ann bob\nbob cid\ncid ann\ncid dan\ndan eve\n';
const NAMES = ['kim', 'lee', 'ann', 'bob', 'cid', 'dan', 'eve', 'max', 'yan', 'zoe'];
const FILES = {
  'islands.txt': ISLANDS,
  'part/islands.txt': LARGEST,
  'crash.yaml': simulationYaml('crash', 'faults: {crash: {nodes: [zoe], at: 1}}').replace(
    'series: tests',
    'name: islands',
  ),
  'numbers.txt': '0 3\n2 5\n5 9\n9 2\n9 40\n',
  'table.csv': `node,community,value\n${NAMES.map((name, i) => `${name},${i % 2},${i}\n`).join('')}`,
};
const SEED = ['--seed', '1', '--repetitions', '2'];

/** Runs a test with a function that runs a command line, in which ./ is the folder with the files. */
function withFiles(name: string, use, files: Record<string, string> = FILES): void {
  test(name, () =>
    inFolder(files, (folder) => {
      const said = (line: string) =>
        gossip(...line.split(' ').map((word) => word.replace(/^\.\//, `${folder}/`)));
      let count = 0;
      async function run(line: string) {
        const results = line.includes('--results') ? '' : ` --results ./results-${++count}`;
        const { code, stdout, stderr } = await said(`run ${line} ${SEED.join(' ')}${results}`);
        assert.is(code, 0, stderr);
        // With several simulations, only their parent folder is printed. The first one is read.
        const [, several, place] = /^Results: (\d+ folders in )?(.+)/m.exec(stderr);
        const path = several ? dirname(globSync(join(place, '*/runs.csv')).sort()[0]) : place;
        const { 'timings.csv': _, ...files } = timeless(filesBelow(path));
        const [head, ...lines] = csvRecords(files['runs.csv']);
        const rows = lines.map((cells) =>
          Object.fromEntries(head.map((one, i) => [one, cells[i]])),
        );
        return { stdout, stderr, path, files, rows, row: rows[0] };
      }
      return use({ run, said, folder });
    }),
  );
}

withFiles('plays the largest part as a file with only this part, and says so', async ({ run }) => {
  const whole = await run('./islands.txt');
  const part = await run('./part/islands.txt');
  assert.equal(
    whole.rows,
    part.rows.map((row) => ({ ...row, id: whole.row.id, left_out_nodes: '5' })),
  );
  assert.is.not(whole.row.id, part.row.id);
  assert.match(whole.stdout, /nodes left out\n.*\n.* 5\n/);
  assert.match(
    whole.stdout,
    'Runs on islands used the largest of 3 components, with 5 of 10 nodes left out.',
  );
  assert.match(whole.stderr, "the results cover only 5 of the graph's 10 nodes");
  assert.equal((await run('./islands.txt --connect largest')).files, whole.files);
  assert.is((await run('./islands.txt --connect largest --max-rounds 9')).row.nodes, '5');
});

withFiles('nodes keep their ids', async ({ run }) => {
  const { row, stderr } = await run('./numbers.txt --start numbers');
  assert.equal([row.nodes, row.left_out_nodes, row.value], ['4', '2', '2']);
  assert.not.match(stderr, 'cover only');
});

withFiles('plays the part of named sources', async ({ run }) => {
  const { row, stdout } = await run('./islands.txt --start source --source max,kim');
  assert.equal([row.nodes, row.left_out_nodes, row.converged], ['3', '7', 'true']);
  assert.match(stdout, "the source's component, one of 3, with 7 of 10 nodes left out");
});

withFiles('refusals name flags that work', async ({ run, said }) => {
  for (const [line, words] of [
    ['--start source --source ann,kim', /the sources ann and kim are in different components/],
    [
      '--start source --sources 6',
      /has only 5 nodes: choose fewer nodes\. Runs on islands use the largest of 3/,
    ],
    ['./crash.yaml', /zoe .* 5 of 10 nodes left out/],
  ]) {
    const { code, stderr } = await said(`run ./islands.txt ${line} --results ./none`);
    assert.is(code, 2);
    assert.match(stderr, words);
    const ways = stderr.match(/(?<=--connect |"connect: )\w+/g);
    assert.is(ways.length, 2);
    for (const way of ways)
      assert.is(
        (await run(`./islands.txt ${line} --connect ${way} --max-rounds 20`)).row.nodes,
        '10',
      );
  }
});

withFiles('joins the parts in the same way for every seed and algorithm', async ({ run, said }) => {
  const { row, stdout } = await run('./islands.txt --connect edges');
  assert.equal([row.nodes, row.edges, row.added_edges, row.converged], ['10', '10', '2', 'true']);
  assert.match(stdout, '3 components, joined by 2 random edges');
  const other = await said(
    'run ./islands.txt --connect edges --algorithm default_memory --seed 2 --format csv --results ./other',
  );
  assert.match(other.stdout, `,${row.graph_hash},`);
});

withFiles('plays all parts with --max-rounds, with the id of earlier versions', async ({ run }) => {
  const { row, files, stderr } = await run('./islands.txt --max-rounds 9 --redraw graph');
  assert.equal([row.id, row.nodes, row.left_out_nodes], ['fa806ff3', '10', undefined]);
  assert.match(
    stderr,
    'all 3 connected components of the graph are simulated because --max-rounds is set',
  );
  const asked = await run('./islands.txt --max-rounds 9 --redraw graph --connect none');
  assert.equal(asked.files, files);
  assert.not.match(asked.stderr, 'simulated because --max-rounds');
});

withFiles('--connect changes no byte of a connected graph', async ({ run }) => {
  const { files } = await run('./part/islands.txt');
  for (const how of ['largest', 'edges', 'none'])
    assert.equal((await run(`./part/islands.txt --connect ${how}`)).files, files, how);
});

const TABLES = '--communities ./table.csv --values ./table.csv --algorithm community_based';

withFiles('tables for the whole file stay with their nodes', async ({ run }) => {
  const { row, files } = await run(`./islands.txt ${TABLES} --aggregate maximum`);
  assert.is(row.value, '6');
  assert.is(JSON.parse(files['manifest.json']).graphs[0].communities, '0 1 0 1 0');
});

withFiles(
  'refuses a list that fits only the part',
  async ({ said }) => {
    const { code, stderr } = await said('run ./g.yaml --results ./none');
    assert.is(code, 2);
    assert.match(stderr, 'has 3 values, but there are 5 nodes');
  },
  { 'g.yaml': graphYaml('g', ['0 1', '1', '2 3 4', '3', '4'], 'valueList: "1,2,3"') },
);

for (const line of [
  './islands.txt',
  './numbers.txt',
  './islands.txt --connect edges --order-nodes name',
  './islands.txt --connect none',
  './islands.txt --start source --source yan --order-nodes name',
  `./islands.txt ${TABLES}`,
]) {
  withFiles(
    `verifies, resumes and repeats ${line}, also from its file`,
    async ({ run, said, folder }) => {
      const command = `${line} --history none --results ./results`;
      const { path, files } = await run(command);
      for (const again of ['stored', 'file']) {
        if (again === 'file') {
          unstoreGraphs(path, folder);
          files['manifest.json'] = timeless(filesBelow(path))['manifest.json'];
        }
        assert.is((await said('verify ./results')).stdout, '2 of 2 equal\n', again);
        const repeated = await said(
          `run --from ./results/${basename(path)}/manifest.json --results ./${again}`,
        );
        assert.is(repeated.code, 0, repeated.stderr);
        const { 'timings.csv': _, ...same } = timeless(
          filesBelow(/^Results: (.+)/m.exec(repeated.stderr)[1]),
        );
        assert.equal(same, files, again);
      }
      rmSync(join(path, 'runs.csv'));
      assert.is((await run(`${command} --resume`)).files['runs.csv'], files['runs.csv']);
    },
  );
}

withFiles('processes give the same results', async ({ run }) => {
  const { files } = await run('./islands.txt --on processes --processes 2');
  assert.equal(files, (await run('./islands.txt')).files);
});

withFiles(
  'results, comparisons and reports say what was left out',
  async ({ run, said, folder }) => {
    await run('./islands.txt --algorithm default,default_memory --results ./results');
    const sentence =
      'Runs on islands used the largest of 3 components, with 5 of 10 nodes left out.';
    assert.match((await said('results ./results')).stdout, 'islands (5 nodes left out)');
    assert.match(
      (await said('results ./results --format table')).stdout,
      / left\n.* out\n.* nodes\n.*\n.* 5\n/,
    );
    const measured = await said('results ./results --format json --with-measures density');
    const [{ left_out_nodes, density }] = JSON.parse(measured.stdout);
    assert.equal([left_out_nodes, density], [5, 0.5]);
    assert.match((await said('compare ./results --report ./report.html')).stdout, sentence);
    assert.match(readFileSync(join(folder, 'report.html'), 'utf8').split('Methods')[1], sentence);
  },
);

withFiles(
  'measures are of the whole graph, unless it is connected or played',
  async ({ run, said }) => {
    const density = async (flags: string) =>
      JSON.parse((await said(`measure ./islands.txt --only density${flags}`)).stdout).islands
        .density;
    assert.equal(
      [await density(''), await density(' --connect largest'), await density(' --connect edges')],
      [8 / 45, 0.5, 10 / 45],
    );
    assert.match((await run('./islands.txt --with-measures density')).stdout, /^islands +0\.5$/m);
  },
);

withFiles(
  'refuses --with-measures for different parts of one graph',
  async ({ said }) => {
    const { code, stderr } = await said('run ./all.yaml --with-measures density --results ./none');
    assert.is(code, 2);
    assert.match(stderr, 'the Simulations use different connected components of the graph g');
  },
  {
    'all.yaml': [
      graphYaml('g', ['0 1', '1', '2 3 4', '3', '4']),
      simulationYaml('a'),
      simulationYaml('b', 'start: source', 'source: 0'),
    ].join('---\n'),
  },
);

withFiles(
  'a study has the setting',
  async ({ said }) => {
    const { code, stdout, stderr } = await said('study ./study.yaml --results ./results');
    assert.is(code, 0, stderr);
    assert.match(stdout, '3 components, joined by 2 random edges');
  },
  {
    ...FILES,
    'study.yaml': 'graphs: islands.txt\nconnect: edges\nalgorithm: [default]\nrepetitions: 2\n',
  },
);

test('the library runs the same part', async () => {
  const { rows, nodes } = await simulate(ISLANDS, { seed: 1, repetitions: 1, rounds: true });
  assert.equal([rows[0].left_out_nodes, nodes], [5, NAMES.slice(2, 7)]);
  const joined = await simulate(ISLANDS, { seed: 1, repetitions: 1, connect: 'edges' });
  assert.is(joined.rows[0].added_edges, 2);
});

test.run();
