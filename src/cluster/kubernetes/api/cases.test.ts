import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { GossipError } from '../../../base/errors/index.ts';
import { casesFor, outcomeOf, prepare, REFUSED } from './cases.fixture.ts';
import { startMockCluster, useCluster } from './mock-cluster.fixture.ts';

const mock = await startMockCluster();
test.after(mock.stop);

for (const one of casesFor(mock))
  for (const isExec of one.exec ? [false, true] : [false])
    test(`${one.name}${isExec ? ', for pods/exec' : ''}`, async () => {
      const error = await useCluster(prepare(mock, one), isExec).catch((error) => error);
      if (typeof one.expected === 'string') {
        assert.is(error?.message, undefined);
        assert.is(outcomeOf(mock, isExec), one.expected);
        return;
      }
      assert.instance(error, GossipError);
      assert.match(error.message, one.expected);
      assert.is(error.code, 'input');
      assert.is(outcomeOf(mock, isExec), REFUSED);
    });

test('a refused impersonation is reported in the words of the server', async () => {
  for (const isExec of [false, true]) {
    const environment = prepare(mock, { user: { token: 'a', as: 'root' } });
    const error = await useCluster(environment, isExec).catch((error) => error);
    assert.match(error.message, /forbids it: .*User "ann" cannot impersonate resource "users"$/);
  }
});

test.run();
