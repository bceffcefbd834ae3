import { test } from 'uvu';
import * as assert from 'uvu/assert';
import type { Cluster, Job } from '../../api/index.ts';
import { endingOf } from './ending.ts';

test('for a Job that did not fail, returns the results of a worker, not the error of a terminated one', async () => {
  const said = [
    { error: 'told to leave', code: 'failed' },
    { folder: 'x-0', runs: 3 },
    { error: 'told to leave, later', code: 'failed' },
  ];
  const items = said.map((message, index) => {
    const terminated = {
      finishedAt: `2026-11-23T06:00:0${index}Z`,
      message: JSON.stringify(message),
    };
    return {
      metadata: { ownerReferences: [{ uid: 'u' }] },
      status: { containerStatuses: [{ state: { terminated } }] },
    };
  });
  const cluster = { list: async () => ({ items }) } as unknown as Cluster;
  const job = (type: string): Job => ({
    metadata: { name: 'j', namespace: 'n', uid: 'u' },
    status: { conditions: [{ type, status: 'True' }] },
  });
  assert.equal(await endingOf(cluster, job('SuccessCriteriaMet')), said[1]);
  assert.equal(await endingOf(cluster, job('Failed')), said[2]);
});

test.run();
