import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { JobState } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { announcement, isOver, jobText } from './job-state.ts';

const job = (state: JobState, changes = {}) => ({
  name: 'club',
  state,
  before: 0,
  finished: 12,
  runs: 3000,
  problem: '',
  ...changes,
});

test('describes the state of a job', () => {
  assert.is(jobText(job(JobState.WAITING, { before: 2 })), 'queued, 2 ahead');
  assert.is(jobText(job(JobState.WAITING)), 'queued, next in line');
  assert.is(jobText(job(JobState.PLAYING)), 'running, 12 of 3,000 runs finished');
  assert.is(jobText(job(JobState.FAILED, { problem: 'no room' })), 'failed: no room');
  assert.is(jobText(job(JobState.CANCELED)), 'canceled after 12 of 3,000 runs');
});

test('finished and failed jobs are over', () => {
  assert.equal(
    [
      JobState.WAITING,
      JobState.MEASURING,
      JobState.PLAYING,
      JobState.FINISHED,
      JobState.FAILED,
    ].map((state) => isOver({ state })),
    [false, false, false, true, true],
  );
});

test('announces that jobs start and end, but not each run', () => {
  const before = announcement([job(JobState.PLAYING), job(JobState.WAITING)]);
  assert.is(before, 'club is running');
  assert.is(announcement([job(JobState.PLAYING, { finished: 13 }), job(JobState.WAITING)]), before);
  assert.is(announcement([job(JobState.FINISHED)]), 'club is finished');
});

test.run();
