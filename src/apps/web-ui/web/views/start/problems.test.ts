import { create } from '@bufbuild/protobuf';
import { Code, ConnectError } from '@connectrpc/connect';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { ProblemSchema } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import {
  extractServerProblems,
  findFormField,
  partitionProblems,
  type ServerProblem,
} from './problems.ts';

const problem = (changes: Partial<ServerProblem>): ServerProblem => ({
  file: 'form.yaml',
  line: 1,
  field: '',
  text: 'wrong',
  ...changes,
});

test('maps fields of the file to fields of the form', () => {
  for (const [field, expected] of [
    ['spec.repetitions', 'repetitions'],
    ['spec.graphSelector.matchLabels.name', 'graph'],
    ['spec.factor[1]', 'parameter.factor'],
    ['spec.parameters.levels[0]', 'parameter.levels'],
    ['spec.parameters', null],
    ['metadata.name', 'name'],
    ['kind', null],
    ['', null],
  ] as const) {
    assert.is(findFormField(problem({ field })), expected, field);
  }
  assert.is(findFormField(problem({ field: 'spec.repetitions', file: 'mine.yaml' })), null);
});

test('separates problems without a form field', () => {
  const problems = [
    problem({ field: 'spec.seed', text: 'first' }),
    problem({ field: 'spec.seed', text: 'the same of the next Simulation' }),
    problem({ field: 'spec.unknown' }),
    problem({ file: 'g.txt', line: 3 }),
  ];
  const { beside, others } = partitionProblems(problems, { seed: '', graph: '' });
  assert.equal(beside, [{ field: 'seed', text: 'first' }]);
  // The user has not written the form's file, so a place in it would not help.
  assert.equal(others, [{ file: '', line: 0, field: '', text: 'wrong' }, problems[3]]);
});

test('shows a problem with a whole fault at a field that is filled in, and one in a table at its field', () => {
  const problems = [problem({ field: 'spec.faults.crash' }), problem({ file: 'a.csv', line: 3 })];
  const fields = { latency: '5ms, a.csv', 'faults.crash.share': '', 'faults.crash.count': '1' };
  assert.equal(partitionProblems(problems, fields).beside, [
    { field: 'faults.crash.count', text: 'wrong' },
    { field: 'latency', text: 'a.csv, line 3: wrong' },
  ]);
});

test('returns the problems of an error, or its message if it has none', () => {
  const value = create(ProblemSchema, { file: 'a.yaml', line: 2, field: 'spec', text: 'no' });
  const details = [{ desc: ProblemSchema, value }];
  const [found] = extractServerProblems(new ConnectError('all', Code.InvalidArgument, {}, details));
  assert.equal([found.file, found.line, found.field, found.text], ['a.yaml', 2, 'spec', 'no']);
  const [plain] = extractServerProblems(new ConnectError('too many wait', Code.ResourceExhausted));
  assert.equal([plain.file, plain.text], ['', 'too many wait']);
});

test.run();
