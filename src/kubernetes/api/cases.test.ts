import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { GossipError } from '../../base/errors/index.ts';
import { needs } from '../../base/needs.fixture.ts';
import { casesFor, outcomeOf, PLUGIN_PROGRAMS, prepare, REFUSED } from './cases.fixture.ts';
import { startMockCluster, useCluster } from './mock-kubernetes.fixture.ts';

const mock = await startMockCluster();
test.after(mock.stop);

for (const one of casesFor(mock)) {
  const declare = one.name.startsWith('plugin') ? needs(test, ...PLUGIN_PROGRAMS) : test;
  for (const isExec of one.exec ? [false, true] : [false])
    declare(`${one.name}${isExec ? ', for pods/exec' : ''}`, async () => {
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
}

test('a refused impersonation is reported in the words of the server', async () => {
  for (const isExec of [false, true]) {
    const environment = prepare(mock, { user: { token: 'a', as: 'root' } });
    const error = await useCluster(environment, isExec).catch((error) => error);
    assert.match(error.message, /forbids it: .*User "ann" cannot impersonate resource "users"$/);
  }
});

test('an expired OIDC token is explained, and its issuer is not contacted', async () => {
  const config = {
    'id-token': `e30.${Buffer.from('{"exp":1}').toString('base64url')}.x`,
    'idp-issuer-url': mock.server,
    'client-id': 'c',
    'refresh-token': 'r',
  };
  const environment = prepare(mock, { user: { 'auth-provider': { name: 'oidc', config } } });
  const error = await useCluster(environment, false).catch((error) => error);
  assert.match(
    error.message,
    /oidc has no valid token; log in again, run a kubectl command that contacts the cluster to refresh/,
  );
  assert.is(mock.seen.length, 0);
});

test.run();
