import { join, sep } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { gossip, inFolder, simulationYaml } from '../command.fixture.ts';

/** Checks that a command reports exactly these problems of some files, in this order. */
function reports(command: string, files: Record<string, string>, expected: readonly RegExp[]) {
  return inFolder({ ...files, 'path.txt': '0 1\n1 2\n' }, async (folder) => {
    const paths = Object.keys(files).map((file) => join(folder, file));
    const { code, stderr } = await gossip(command, ...paths, '--results', join(folder, 'results'));
    assert.is(code, 2, stderr);
    const lines = stderr.replaceAll(folder + sep, '').match(/(?<=^gossip: ).*/gm)!;
    assert.is(lines.length, expected.length, stderr);
    for (const [index, line] of lines.entries()) assert.match(line, expected[index]);
  });
}

const study = (lines: readonly string[], ...expected: RegExp[]) =>
  reports('study', { 's.yaml': lines.join('\n') }, expected);

test('reports problems of all fields and of graphs at once, by line', () =>
  study(
    [
      'graphs: [path.txt, nowhere.txt]',
      'algorithm: [default, defualt]',
      'protocol:',
      '  - push',
      '  - pul',
      'fanOut: 0..3',
      'loss: 0.1',
      'schedule: ascending,shuffled',
      'repetitions: [1, 2]',
      'until: {coverage: 2, rounz: 1}',
    ],
    /^s\.yaml, line 1: graphs\[1\]: nowhere\.txt: there is no such file/,
    /line 2: algorithm\[1\]: unknown algorithm "defualt"/,
    /line 5: protocol\[1\]: unknown protocol "pul"/,
    /line 6: "fanOut": 0 is not valid: it must be an integer from 1 to 1000$/,
    /line 7: loss is a fault: move it into "faults"$/,
    /line 8: "schedule": .* write a list as \[ascending, shuffled\]$/,
    /line 9: "repetitions": it takes one value: /,
    /line 10: "until" has no field "rounz": did you mean rounds\?/,
  ));

test('reports a problem of many combinations once', () =>
  study(
    [
      'graphs: path.txt',
      'fanOut: 1..9',
      'protocol: [push, push-sum]',
      'faults:',
      '  loss: [0, 0.1]',
      '  crash: {share: [0.4, 0.5]}',
    ],
    /line 3: "protocol: push-sum" cannot compute the minimum: set "aggregate: mean"/,
    /line 6: "faults\.crash": the crash time is missing/,
  ));

test('checks the question and the baseline', async () => {
  await study(
    ['graphs: path.txt', 'fanOut: 0', 'outcome: runds'],
    /"fanOut"/,
    /line 3: "outcome: runds"/,
  );
  await study(
    ['graphs: path.txt', 'baseline: other'],
    /line 2: "baseline: other": .* choose one of default$/,
  );
});

test('reports no problem that only follows from another one', async () => {
  await study(
    ['graphs: path.txt', 'start: sorce', 'source: 1'],
    /line 2: "start": "sorce" is not valid/,
  );
  await study(['graphs: path.txt', 'stat: source', 'source: 1'], /did you mean start\?/);
  await study(['graphs: path.txt', 'algorithm: weighted', 'factor: 2'], /unknown algorithm/);
});

test('checks the other fields of a study without graphs', () =>
  study(
    ['protocol: push,pull'],
    /graphs: this field is missing/,
    /write a list as \[push, pull\]/,
  ));

test('refuses too many values before it combines them', async () => {
  const crash = 'faults: {crash: {count: 1..1000, at: 1..1000, recover: 1..1000}}';
  await study(['graphs: path.txt', crash], /"faults\.crash": it has more than 10000 values/);
  await study(
    ['graphs: path.txt', 'seed: 1..1000', 'fanOut: 1..1000', 'maxRounds: 1..1000'],
    /^s\.yaml.*: the combinations of the listed values result in more than 10000 simulations/,
  );
});

test('reports the problems of all resources in all files', () =>
  reports(
    'run',
    {
      'a.yaml': [simulationYaml('a', 'fanOut: 0', 'sed: 1'), simulationYaml('b', 'seed: x')].join(
        '---\n',
      ),
      'c.yaml': simulationYaml('c', 'schedule: late'),
    },
    [
      /^a\.yaml.*spec\.sed/,
      /^a\.yaml.*spec\.fanOut/,
      /^a\.yaml.*spec\.seed/,
      /^c\.yaml.*spec\.schedule/,
    ],
  ));

test.run();
