import { once } from 'node:events';
import { createServer } from 'node:http2';
import { Code, ConnectError } from '@connectrpc/connect';
import { connectNodeAdapter } from '@connectrpc/connect-node';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { NodeService } from '../base/gen/gossip/v1/node_pb.ts';
import { openHosts } from '../hosts/executor/addresses.ts';
import { PROTOCOL } from '../server/protocol.ts';
import { closeAll, SHORT_DEADLINE } from './client.ts';
import { findNodeServices } from './find.ts';

const ANONYMOUS = { token: '' };

/** Calls a node as the runner does: first as a host, unless `asHost` is false. Returns the error message, if any. */
async function probe(inspectNode, asHost = true) {
  const routes = (router) => router.service(NodeService, { inspectNode });
  const server = createServer(connectNodeAdapter({ routes }));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const addresses = [`127.0.0.1:${server.address().port}`];
  try {
    const hostError = asHost
      ? await openHosts(addresses, ANONYMOUS).catch((error) => error)
      : undefined;
    closeAll(await findNodeServices(addresses, ANONYMOUS, { hostError }));
  } catch (error) {
    return error.message;
  } finally {
    server.close();
  }
}

const failWith = (code) => () => Promise.reject(new ConnectError('busy', code));

test('a probe that times out or fails does not report another kind of server', async () => {
  for (const asHost of [true, false])
    assert.match(await probe(failWith(Code.DeadlineExceeded), asHost), /did not answer in time/);
  assert.match(await probe(failWith(Code.ResourceExhausted)), /^the node at .*busy/);
  assert.match(await probe(failWith(Code.Unimplemented)), "not one of Gossip's");
});

test('a server that has answered that it is no host gets the long deadline', async () => {
  const inspectNode = (_, { requestHeader }) => {
    assert.ok(Number.parseInt(requestHeader.get('grpc-timeout'), 10) > SHORT_DEADLINE);
    return { node: { name: 'a', protocol: PROTOCOL } };
  };
  assert.is(await probe(inspectNode), undefined);
});

test.run();
