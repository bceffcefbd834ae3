import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { together } from './progress-polls.ts';

const worker = { phase: 'playing', runsDone: 5, runs: 10, folder: 'x-0123abcd' } as const;

test('adds up the runs that workers have played of their shares', () => {
  const measuring = { ...worker, phase: 'measuring', runsDone: 0, folder: null } as const;
  assert.equal(together([measuring, worker, worker]), { ...worker, runsDone: 10, runs: 30 });
});

test('counts runs that other workers played for one that does not answer', () => {
  const said = [
    { ...worker, runsDone: 10, runsKnown: 28 },
    { ...worker, runsDone: 10, runsKnown: 26 },
  ];
  assert.is(together(said).runsDone, 28);
});

test.run();
