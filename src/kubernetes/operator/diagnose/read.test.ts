import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { type ApiCall, json, withApiServer } from '../../api/api-server.fixture.ts';
import { JOB_INDEX, JOB_NAME } from '../names.ts';
import { mapJobPods, slotOf } from './read.ts';

const JOB = {
  metadata: { name: 'j', namespace: 'n', uid: 'u' },
  spec: { completionMode: 'Indexed', completions: 4000, template: {} },
};

const pod = (index: number, uid = 'u') => ({
  metadata: { annotations: { [JOB_INDEX]: `${index}` }, ownerReferences: [{ uid }] },
});

/** Answers with the page that a request asks for. */
const inPages =
  (pods: readonly object[]) =>
  ({ query }: ApiCall) => {
    const begin = Number(query.get('continue'));
    const end = begin + Number(query.get('limit'));
    const metadata = { continue: end < pods.length ? `${end}` : '' };
    return json({ metadata, items: pods.slice(begin, end) });
  };

for (const [count, requests] of [
  [0, 1],
  [16, 1],
  [201, 2],
  [4000, 20],
]) {
  test(`reads the ${count} pods that a Job of 4,000 has so far in ${requests} requests`, () => {
    const indexes = [...Array(count).keys()];
    return withApiServer(inPages(indexes.map((index) => pod(index))), async (cluster, asked) => {
      assert.equal(await mapJobPods(cluster, JOB, slotOf), indexes.map(String));
      assert.is(asked.length, requests);
    });
  });
}

test('transforms a page of pods before it asks for the next', () =>
  withApiServer(inPages(Array(201).fill(pod(0))), async (cluster, asked) => {
    const pages = await mapJobPods(cluster, JOB, () => asked.length);
    assert.equal(pages, [...Array(200).fill(1), 2]);
  }));

test('leaves out the pods of an earlier Job with the same name', () =>
  withApiServer(inPages([pod(0, 'earlier'), pod(1)]), async (cluster) =>
    assert.equal(await mapJobPods(cluster, JOB, slotOf), ['1']),
  ));

test('selects the first pods only in an Indexed Job', () =>
  withApiServer(inPages([]), async (cluster, asked) => {
    await mapJobPods(cluster, JOB, slotOf, { first: 3 });
    await mapJobPods(cluster, { metadata: JOB.metadata }, slotOf, { first: 3 });
    assert.equal(
      asked.map(({ query }) => query.get('labelSelector')),
      [`${JOB_NAME}=j,${JOB_INDEX} in (0,1,2)`, `${JOB_NAME}=j`],
    );
  }));

test.run();
