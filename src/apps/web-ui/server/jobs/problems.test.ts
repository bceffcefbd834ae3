import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { inputError } from '../../../../base/errors/errors.ts';
import { createRequestError } from './admission.ts';
import { toProblems } from './problems.ts';

test('keeps the place of an error', () => {
  const field = 'spec.seed';
  const place = { file: 'a.yaml', line: 7, column: 2, field };
  assert.equal(
    [
      inputError('empty', { place: 'b.txt' }),
      inputError('too big', { place }),
      inputError('b.txt, line 3: no place', {}),
    ].flatMap((error) => toProblems(error, { file: 'sim.yaml', line: 5 })),
    [
      { file: 'b.txt', line: 0, field: '', text: 'empty' },
      { file: 'a.yaml', line: 7, field, text: 'too big' },
      { file: '', line: 0, field: '', text: 'b.txt, line 3: no place' },
    ],
  );
});

test('assigns fields without a place to the Simulation', () => {
  const error = inputError('b.txt: source 9 is not a node', {
    field: 'spec.source',
    others: [inputError('wrong', { place: { file: 'a.yaml', line: 4, field: 'spec.start' } })],
  });
  assert.equal(toProblems(error, { file: 'a.yaml', line: 5 }), [
    { file: 'a.yaml', line: 5, field: 'spec.source', text: 'b.txt: source 9 is not a node' },
    { file: 'a.yaml', line: 4, field: 'spec.start', text: 'wrong' },
  ]);
});

test('the message of a refusal contains all problems', () => {
  const error = inputError('x', { place: { file: 'b.txt', line: 2 }, others: [inputError('y')] });
  assert.is(createRequestError(toProblems(error)).rawMessage, 'b.txt, line 2: x\ny');
});

test.run();
