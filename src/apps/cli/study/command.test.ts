import {
  copyFileSync,
  existsSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { PassThrough } from 'node:stream';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { slow } from '../../../base/slow.fixture.ts';
import { filesBelow, gossip, inFolder, KARATE, timeless } from '../command.fixture.ts';
import { initStudy } from './init.ts';

const STUDY = `graphs: ${KARATE}
algorithm: [default, default_memory]
schedule: [ascending, shuffled]
repetitions: 8
`;

/** Runs a study in a folder. Returns its output and all files without timestamps. */
async function study(folder: string, text: string, ...flags: string[]) {
  const file = join(folder, 'club.yaml');
  writeFileSync(file, text);
  const results = join(folder, 'results');
  const said = await gossip('study', file, '--results', results, ...flags);
  return { ...said, results, files: timeless(filesBelow(results)) };
}

test('gives the same results as gossip run under each of the conditions', () =>
  inFolder({}, async (folder) => {
    const { code, stderr, files, stdout, results } = await study(folder, STUDY);
    assert.is(code, 0, stderr);
    const simulated = join(folder, 'played');
    for (const schedule of ['ascending', 'shuffled']) {
      const flags = ['--schedule', schedule, '--name', `club-${schedule}`, '--results', simulated];
      const algorithms = ['--algorithm', 'default,default_memory', '--history', 'none'];
      const said = await gossip(
        'run',
        KARATE,
        '--seed',
        '1',
        '--repetitions',
        '8',
        ...flags,
        ...algorithms,
      );
      assert.is(said.code, 0, said.stderr);
    }
    const own = Object.keys(files).filter((path) => path.endsWith('.study.json'));
    assert.is(own.length, 1);
    const { [own[0]]: _, ...simulations } = files;
    assert.equal(timeless(filesBelow(simulated)), simulations);
    const compared = await gossip('compare', results);
    assert.equal(
      compared.stdout.split('\n').sort(),
      stdout.replace('"redraw: run"', '--redraw run').split('\n').sort(),
    );
  }));

test("--seed replaces the file's seed, but not that of a manifest", () =>
  inFolder({}, async (folder) => {
    const written = await study(folder, `${STUDY}seed: 7\n`);
    rmSync(written.results, { recursive: true });
    const { code, stderr, files, results } = await study(
      folder,
      `${STUDY}seed: 2\n`,
      '--seed',
      '7',
    );
    assert.is(code, 0, stderr);
    assert.equal(files, written.files);
    const manifest = Object.keys(files).find((path) => path.endsWith('.study.json'));
    const repeated = await gossip('study', join(results, manifest), '--seed', '8');
    assert.is(repeated.code, 2);
    assert.match(repeated.stderr, '--seed requires the YAML file');
  }));

slow(test)('writes a report, figures and tables if the file or flags ask for them', () =>
  inFolder({}, async (folder) => {
    const figures = join(folder, 'other');
    const asked = `${STUDY}report: club.html\nfigures: figures\ntable: club.tex\n`;
    const { code, stderr } = await study(folder, asked, '--figures', figures);
    assert.is(code, 0, stderr);
    assert.match(readFileSync(join(folder, 'club.html'), 'utf8'), '<!doctype html>');
    const files = readdirSync(figures);
    assert.ok(
      files.some((name) => name.endsWith('.pdf')) && files.some((name) => /svg$/.test(name)),
    );
    assert.not(existsSync(join(folder, 'figures')));
    assert.match(readFileSync(join(folder, 'club.tex'), 'utf8'), '\\toprule');
    assert.not(files.some((name) => name.includes('1-column')));
    await study(folder, `${STUDY}figures: all\nallFigures: true\n`);
    assert.ok(readdirSync(join(folder, 'all')).some((name) => name.endsWith('1-column.pdf')));
    const alone = await study(folder, STUDY, '--all-figures');
    assert.match(alone.stderr, '--all-figures needs a folder: add "figures: figures"');
    const wrong = await study(folder, `${STUDY}table: club.pdf\n`);
    assert.match(wrong.stderr, /line 5: table: it must end in \.tex, \.md or \.csv/);
    const whole = join(folder, 'whole.html');
    assert.is((await study(folder, `${STUDY}report: ${whole}\n`)).code, 0);
    assert.ok(existsSync(whole));
  }),
);

test('runs all algorithms with each kind of faults', () =>
  inFolder({}, async (folder) => {
    const faults = 'faults: [{loss: 0.1}, {crash: {count: 2, at: 3}}]';
    const text = `graphs: ${KARATE}\nalgorithm: default\nrepetitions: 5\nstart: source\n${faults}\n`;
    const { files, stderr } = await study(folder, text);
    const manifests = Object.keys(files).filter((path) => path.endsWith('/manifest.json'));
    assert.equal(
      manifests.map((path) => path.replace(/-[0-9a-f]{8}\/.*/, '').replace(/^.*?-/, '')).sort(),
      ['crash-count-2-at-3-default', 'loss-0-1-default'],
      stderr,
    );
  }));

test('uses the communities file of a graph', () =>
  inFolder({}, async (folder) => {
    const parts = Array.from({ length: 34 }, (_, node) => node % 2);
    writeFileSync(
      join(folder, 'halves.csv'),
      parts.map((part, node) => `${node},${part}\n`).join(''),
    );
    const text = `graphs: {file: ${KARATE}, communities: halves.csv}
algorithm: community_probabilities
repetitions: 5
`;
    const { files, stderr } = await study(folder, text);
    const manifest = Object.keys(files).find((path) => path.endsWith('/manifest.json'));
    assert.ok(manifest, stderr);
    assert.is(JSON.parse(files[manifest]).graphs[0].communities, parts.join(' '));
    const louvain = await study(folder, `${text}communities: louvain\n`);
    assert.match(
      louvain.stderr,
      /line 4: communities: .* which is used only with "communities: planted"/,
    );
  }));

test('continues an interrupted study and writes the same bytes', () =>
  inFolder({}, async (folder) => {
    const { files, results, stdout } = await study(folder, STUDY);
    const lost = Object.keys(files).filter((path) =>
      /shuffled-default-memory|(ascending-default-[0-9a-f]{8}\/(runs\.csv|_gossip.*[35]\.json))/.test(
        path,
      ),
    );
    assert.ok(lost.length > 5, String(lost));
    for (const path of lost) rmSync(join(results, path));
    const again = await study(folder, STUDY);
    assert.is(again.code, 0, again.stderr);
    assert.match(again.stderr, / of 32 runs, which were already finished/);
    assert.equal(again.files, files);
    assert.is(again.stdout, stdout);
  }));

test('repeats a study from its manifest with the same bytes', () =>
  inFolder({}, async (folder) => {
    const { results, stdout } = await study(
      folder,
      `${STUDY.replace(/graphs: (.*)/, 'graphs: [$1, generate: {family: ring, nodeCount: 9}]')}baseline: default_memory\nmeasures: [density, modularity]\n`,
    );
    assert.match(stdout, /^karate +0\.139\d+ +0\.\d+$/m);
    const files = filesBelow(results);
    const manifest = Object.keys(files).find((path) => path.endsWith('.study.json'))!;
    const elsewhere = join(folder, 'elsewhere');
    const again = await gossip('study', join(results, manifest), '--results', elsewhere);
    assert.is(again.code, 0, again.stderr);
    assert.is(again.stdout, stdout);
    assert.equal(filesBelow(elsewhere), files);
    const sampled = await gossip('study', join(results, manifest), '--sample', '5');
    assert.match(sampled.stderr, /--sample requires the YAML file of a study/);
    writeFileSync(join(results, manifest), '{}');
    const broken = await gossip('study', join(results, manifest), '--results', elsewhere);
    assert.match(broken.stderr, /this is not the manifest of a study: format: /);
  }));

test('until adds repetitions for the requested accuracy, with the same results as a fixed number', () =>
  inFolder({}, async (folder) => {
    const text = STUDY.replace('repetitions: 8', 'until: {ratioCI: 6 %, atLeast: 20, atMost: 400}');
    const first = await study(folder, text, '--format', 'json');
    assert.is(first.code, 0, first.stderr);
    const [, repetitions, known] =
      /(\d+) repetitions: all speed-ups are accurate to ±([\d.]+) % or better/.exec(first.stderr) ??
      [];
    assert.ok(Number(repetitions) > 20 && Number(repetitions) < 400, first.stderr);
    assert.ok(Number(known) <= 6);
    const halves = JSON.parse(first.stdout).graphs.map(
      ({ rows }: { rows: { contrast: { ratio: number; interval: Record<string, number> } }[] }) => {
        const { ratio, interval } = rows.find(({ contrast }) => contrast !== null)!.contrast;
        return (interval.high - interval.low) / ratio / 2;
      },
    );
    assert.ok(Math.abs(Math.max(...halves) - Number(known) / 100) < 1e-4, String(halves));
    const again = await study(folder, text, '--format', 'json');
    assert.match(again.stderr, `${4 * Number(repetitions)} of ${4 * Number(repetitions)} runs`);
    assert.equal(again.files, first.files);
    rmSync(first.results, { recursive: true });
    const fixed = await study(folder, STUDY.replace(': 8', `: ${repetitions}`), '--format', 'json');
    assert.is(fixed.stdout, first.stdout);
    const short = STUDY.replace(
      'repetitions: 8',
      'until: {ratioCI: 0.1 %, atLeast: 20, atMost: 25}',
    );
    assert.match(
      (await study(folder, short)).stderr,
      /25 repetitions, the maximum that atMost allows/,
    );
    const endless = await study(folder, `${short}maxRounds: 1\n`);
    assert.match(endless.stderr, /there are no speed-ups, because runs did not converge/);
    const alone = short.replace('[default, default_memory]', 'default');
    assert.match(
      (await study(folder, alone)).stderr,
      /because no other combination ran under the same conditions/,
    );
  }));

test('until makes rates accurate where nothing is timed, and a time without its fault is refused at once', () =>
  inFolder({}, async (folder) => {
    const lossy = `nodes: 8
protocol: swim
parameters: {suspicionMult: 1, tcpFallback: false}
faults: {loss: 0.4}
duration: 20s
until: {ratioCI: 12 %, atLeast: 20}
`;
    const refused = await study(folder, `${lossy}minimize: all_dead_ms\n`);
    assert.match(refused.stderr, /club.yaml, line 7: .*no node crashes in these runs/);
    assert.equal(refused.files, {});
    const { stderr, stdout } = await study(folder, lossy, '--format', 'json');
    assert.match(stderr, /all values of false_deaths are accurate to/);
    const [{ runs, outcomes }] = JSON.parse(stdout).graphs[0].rows;
    const { mean, interval } = outcomes.false_deaths;
    assert.ok(runs > 20 && interval.high - interval.low <= 2 * 0.12 * mean);
  }));

test('generates the same graphs as gossip generate, and supports parameters per algorithm', () =>
  inFolder({}, async (folder) => {
    copyFileSync(KARATE, join(folder, 'karate.yaml'));
    writeFileSync(join(folder, 'path.txt'), 'a b\nb c\n');
    const { code, stdout, stderr } = await study(
      folder,
      `graphs:
  - karate.yaml
  - path.txt
  - generate: {family: holme-kim, nodeCount: 40, newEdges: 1..3, triangleProbability: 0.5, count: 3, seed: 4}
  - generate: {family: ring, nodeCount: [10, 12]}
algorithm:
  - default
  - community_based
  - {algorithm: weighted_factor, factor: [2, 3]}
favor: outside
start: [source, random]
source: max-degree
repetitions: 2
`,
      '--format',
      'json',
    );
    assert.is(code, 0, stderr);
    const { graphs } = JSON.parse(stdout);
    assert.is(graphs.length, 14);
    const names = graphs.map((graph: { conditions: { graph: string } }) => graph.conditions.graph);
    assert.equal([...new Set(names)].sort(), [
      'holme-n40-e1.0-t0.5',
      'holme-n40-e2.0-t0.5',
      'holme-n40-e3.0-t0.5',
      'karate',
      'path',
      'ring-10',
      'ring-12',
    ]);
    const parameters = graphs[0].rows.map((row: { parameters: string }) => row.parameters);
    assert.equal(parameters.sort(), ['', '', 'factor=2 favor=outside', 'factor=3 favor=outside']);
    const generated = join(folder, 'generated');
    const family = ['holme-kim', '--node-count', '40', '--new-edges', '1..3', '--seed', '4'];
    await gossip(
      'generate',
      ...family,
      '--triangle-probability',
      '0.5',
      '--count',
      '3',
      '--output',
      generated,
    );
    const same = await gossip(
      'run',
      generated,
      '--algorithm',
      'default',
      '--seed',
      '1',
      '--repetitions',
      '2',
      '--start',
      'source',
      '--source',
      'max-degree',
      '--format',
      'json',
      '--results',
      join(folder, 'others'),
    );
    const rounds = JSON.parse(same.stdout).rows.filter(
      (row: { graph: string }) => row.graph === names[0],
    );
    const ours = graphs[0].rows.find((row: { algorithm: string }) => row.algorithm === 'default');
    assert.is(rounds[0]?.meanRounds, ours.meanRounds);
  }));

test('reports errors of a study with line, field and fix', () =>
  inFolder({}, async (folder) => {
    const cases: [string, RegExp][] = [
      ['algorithms: default', /line 2: there is no setting "algorithms": did you mean algorithm\?/],
      ['algorithm: defualt', /algorithm: .*defualt.* did you mean default\?/],
      [
        'algorithm: default\nschedule: [ascending, shufled]',
        /line 3: "schedule": "shufled" .*shuffled/,
      ],
      ['algorithm: default\nschedule: shufled', /line 3: "schedule": .*shuffled/],
      ['algorithm: default\nmeasures: [densty]', /measures\[0\]: it must be one of the measures/],
      ['algorithm: default\nfactor: 2', /line 3: "factor": default has no parameter "factor"/],
      [
        'algorithm: [{algorithm: default, factr: 2}]',
        /line 2: "algorithm" has no field "factr": .*mean factor\?/,
      ],
      ['algorithm: default\nuntil: {ratioCI: 2}', /until\.ratioCI: write it with %, such as 2 %/],
      [
        'algorithm: default\nrepetitions: 3\nuntil: {ratioCI: 2 %}',
        /repetitions: the field "until" already determines the number/,
      ],
      [
        'algorithm: default\nsource: 3',
        /"source" is set to 3, but "start" is .*add "start: source"/,
      ],
      ['algorithm: [default, default]', /default is given twice/],
      ['algorithm: default\nseed: [3, 3]', /line 3: "seed: 3" is given twice/],
      ['algorithm: default\n---\na: 1', /the file has several YAML documents/],
    ];
    for (const [text, message] of cases) {
      const { code, stderr, files } = await study(folder, `graphs: ${KARATE}\n${text}\n`);
      assert.is(code, 2, text);
      assert.match(stderr, message);
      assert.equal(files, {});
    }
    const graphs: [string, RegExp][] = [
      ['nowhere.txt', /nowhere\.txt: there is no such file/],
      ['[{generate: {famly: ring}}]', /graphs\[0\]\.generate\.famly: .*did you mean family\?/],
      [
        '[{generate: {family: ring, newEdges: 2}}]',
        /graphs\[0\]\.generate: ring has no parameter newEdges/,
      ],
      [
        '[{generate: {family: ring, nodeCount: x}}]',
        /graphs\[0\]\.generate: "nodeCount" x: it must/,
      ],
      [
        '[{generate: {family: ring, nodeCount: 9, name: a b}}]',
        /graphs\[0\]\.generate: "name": "a b" /,
      ],
      ['[{generate: {family: ring}}]', /nodeCount: this field is missing/],
      ['[]', /graphs: the list is empty/],
      [
        '[{communities: a.csv}]',
        /graphs\[0\]: it must have exactly one of the fields "file" and "generate"/,
      ],
      [`[{file: ${KARATE}, communities: club.yaml}]`, /club\.yaml, line \d: /],
    ];
    for (const [text, message] of graphs) {
      const { code, stderr } = await study(folder, `graphs: ${text}\nalgorithm: default\n`);
      assert.is(code, 2, text);
      assert.match(stderr, message);
    }
    assert.match((await gossip('study', KARATE)).stderr, /this file is not a study/);
    assert.match(
      (await gossip('run', join(folder, 'club.yaml'))).stderr,
      /if this is a study, run it with "gossip study"/,
    );
  }));

test('--dry-run estimates the needs of a study and stores nothing', () =>
  inFolder({}, async (folder) => {
    const { code, stdout, files } = await study(folder, STUDY, '--dry-run');
    assert.is(code, 0);
    assert.match(stdout, /^all +32 +\d+ KiB +\d/m);
    assert.equal(files, {});
    for (const flags of [
      ['--report', 'x.html'],
      ['--figures', 'x'],
      ['--table', 'x.csv'],
      ['--format', 'latex'],
    ]) {
      const refused = await study(folder, STUDY, '--dry-run', ...flags);
      assert.is(refused.code, 2);
      assert.match(refused.stderr, `${flags[0]}`);
    }
    const until = STUDY.replace('repetitions: 8', 'until: {ratioCI: 2 %}');
    const most = await study(folder, until, '--dry-run', '--format', 'json');
    assert.is(JSON.parse(most.stdout).runs, 4 * 2000);
  }));

slow(test)('the studies in examples/ have the size of the published ones', async () => {
  const sizes: Record<string, [graphs: number, runs: number]> = {
    // The studies have 17, 7, 13 and 18 combinations of algorithm and parameters.
    'high-modularity': [17, 17 * 17 * 20],
    'central-nodes': [17, 17 * 7 * 20],
    'memory-factors': [17, 17 * 13 * 20],
    gnutella: [1, 18 * 80],
    schedules: [1, 3 * 4 * 500],
  };
  for (const [name, [graphs, runs]] of Object.entries(sizes)) {
    const file = join(dirname(KARATE), 'studies', `${name}.yaml`);
    const { code, stdout, stderr } = await gossip('study', file, '--dry-run', '--format', 'json');
    assert.is(code, 0, stderr);
    const estimate = JSON.parse(stdout);
    assert.equal([estimate.graphs, estimate.runs], [graphs, runs], name);
    assert.equal(estimate.nodes, [1000, 1000], name);
  }
});

test('gossip study init writes a valid study, and overwrites no file', () =>
  inFolder({ 'mine.txt': '0 1\n1 2\n2 0\n', 42: '0 1\n' }, async (folder) => {
    const file = join(folder, 'new.yaml');
    const { code, stderr } = await gossip('study', 'init', file);
    assert.is(code, 0, stderr);
    const simulated = await gossip('study', file, '--dry-run', '--format', 'json');
    assert.is(JSON.parse(simulated.stdout).runs, 90);

    const asked = join(folder, 'asked.yaml');
    const input = new PassThrough();
    const output = new PassThrough();
    const answers = [
      `${join(folder, 'mine.txt')}, ${join(folder, '42')}`,
      'default_memory, default',
      '5 %',
    ];
    output.on('data', (text) => String(text).endsWith(': ') && input.write(`${answers.shift()}\n`));
    await initStudy(asked, { input, output });
    const text = readFileSync(asked, 'utf8');
    for (const line of [
      '  - mine.txt',
      '  - "42"',
      'algorithm: [default_memory, default]',
      'baseline: default',
    ]) {
      assert.ok(text.split('\n').includes(line), text);
    }
    assert.match(text, /^until: \{ratioCI: "5 %"/m);
  }));

test('a study that cannot run where it is asked to writes nothing', () =>
  inFolder({}, async (folder) => {
    const file = join(folder, 'timed.yaml');
    const results = join(folder, 'results');
    for (const [field, flags, message] of [
      ['live: true', [], 'use gossip run --live'],
      ['', ['--on', 'processes'], 'remove --on processes'],
      ['', ['--processes', '2'], 'require --on processes'],
    ] as const) {
      writeFileSync(file, `nodes: 5\nprotocol: flood\nseed: 1\n${field}`);
      const { code, stderr } = await gossip('study', file, '--results', results, ...flags);
      assert.is(code, 2);
      assert.match(stderr, message);
      assert.not(existsSync(results), message);
    }
  }));

test.run();
