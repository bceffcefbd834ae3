/** The runner and `gossip inspect` with URLs and TLS. */
import { join } from 'node:path';
import { createClient } from '@connectrpc/connect';
import { createConnectTransport, createGrpcWebTransport } from '@connectrpc/connect-node';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { NodeService } from '../../../base/gen/gossip/v1/node_pb.ts';
import { VERSION } from '../../../base/runtime/version.ts';
import { withHosts } from '../../../hosts/server/host.fixture.ts';
import { serveNode } from '../../../node/index.ts';
import { findFreePorts } from '../../../server/free-port.fixture.ts';
import { makeCertificates } from '../../../server/tls/make-certificates.ts';
import { timedTest } from '../../../server/within.fixture.ts';
import { gossipWith, inFolder } from '../command.fixture.ts';

const soon = new Date(Date.now() + 3_600_000);
const { host, runner } = await makeCertificates(soon, ['localhost']);
const other = await makeCertificates(soon);
/** A certificate for localhost that lacks the role of a host, as one from a public authority does. */
const SERVING = { cert: runner.cert, key: runner.key };
const TRUSTING = { ca: runner.ca };

/** Runs a command with these credentials, and returns its exit code and output as one text. */
function call(line, credentials = {}, variables = {}) {
  return inFolder({ ...credentials, 'pair.txt': '0 1\n' }, async (folder) => {
    const args = line.split(' ').map((word) => word.replace(/^@/, join(folder, '/')));
    const flags = Object.keys(credentials).flatMap((file) => [`--tls-${file}`, join(folder, file)]);
    const environment = { GOSSIP_TOKEN: 'owner', ...variables };
    const { code, stdout, stderr } = await gossipWith(environment, ...args, ...flags);
    return `${code} ${stdout}${stderr}`;
  });
}

const run = (addresses, credentials) =>
  call(
    `runner @pair.txt --hosts ${addresses} --results @results --repetitions 2 --retries 0`,
    credentials,
  );
const toUrl = (port) => `https://localhost:${port}/gossip`;

/** Serves two nodes with these credentials, which know each other by URL. */
async function withPair(credentials, use) {
  const ports = await findFreePorts(2);
  const nodes = await Promise.all(
    ports.map((port, index) => {
      const options = {
        name: `pair-n${index}`,
        neighbors: [`pair-n${1 - index}=${toUrl(ports[1 - index])}`],
        value: index,
        port,
        pathPrefix: '/gossip',
        token: 'owner',
        peerToken: 'peer',
        log() {},
      };
      return serveNode(options, '127.0.0.1', credentials[index]);
    }),
  );
  await use(ports).finally(() => Promise.all(nodes.map((node) => node.stop())));
}

timedTest('nodes with mutual TLS exchange, and are found by URL, by address and in NODES', () =>
  withPair([host, host], async ([a, b]) => {
    const done = /^0 pair default: 1 round until/;
    assert.match(await run([toUrl(a), `127.0.0.1:${b}`], runner), done);
    assert.match(await call(`inspect https://127.0.0.1:${b}`, runner), /^0 .*history: 1, 0, 0/s);
    const variables = {
      SIMULATION: 'pair',
      SIMULATION_ID: '1',
      GRAPH_NAME: 'pair',
      ALGORITHM: 'default',
      REPETITIONS: '1',
      ADJ_LIST: '0 1,1,',
      NODES: `pair-n0=${toUrl(a)},pair-n1=${toUrl(b)}`,
    };
    assert.match(await call('runner --results @results', {}, variables), /^1 .*set --tls-ca/);
    assert.match(await call('runner --results @results', runner, variables), done);
  }),
);

timedTest('only a runner may control such a node, and only a host may exchange with it', () =>
  withPair([runner, host], async ([a, b]) => {
    for (const caller of [TRUSTING, host, { ...other.runner, ...TRUSTING }]) {
      const refusal = /^[12] .*(requires the certificate of a runner|signed by the certificate)/;
      assert.match(await call(`inspect ${toUrl(b)}`, caller), refusal);
    }
    assert.match(await run([a, b].map(toUrl), runner), /^1 .*403: .*the certificate of a host/s);
  }),
);

timedTest('says what is wrong with a URL', () =>
  withPair([SERVING, undefined], async ([secure, plain]) => {
    for (const [address, credentials, expected] of [
      [toUrl(secure), TRUSTING, /^0 Node pair-n0 at https:/],
      [`http://localhost:${plain}/gossip/`, TRUSTING, /^0 Node pair-n1/],
      [toUrl(secure), {}, /^1 .*cannot be verified .*: set --tls-ca/],
      [toUrl(secure), { ca: other.host.ca }, /^1 .*cannot be verified/],
      [`https://127.0.0.1:${secure}`, TRUSTING, /^1 .*certificate that is not for 127.0.0.1/],
      [`localhost:${secure}`, TRUSTING, /^1 .*without the name host.gossip.internal/],
      [`localhost:${plain}`, TRUSTING, /^1 .*does not use TLS/],
      [`http://localhost:${secure}`, {}, /^1 .*if it uses TLS, write https:/],
      [toUrl(plain), {}, /^1 .*does not use TLS: write http:/],
      [`${toUrl(secure)}s`, TRUSTING, /^1 .*HTTP 404: check the path/],
      ['http://b.invalid', TRUSTING, /^2 .*GOSSIP_TOKEN would cross .*: use https:/],
    ])
      assert.match(await call(`inspect ${address}`, credentials), expected);
  }),
);

timedTest('a node does not exchange with a neighbor whose certificate it cannot verify', () =>
  withPair([SERVING, SERVING], async (ports) => {
    const said = await run(ports.map(toUrl), TRUSTING);
    assert.match(said, /^1 .*pair-n0 got no answer from pair-n1: .*NODE_EXTRA_CA_CERTS.* restart/s);
  }),
);

timedTest('a node with --tls-ca advises that file for a neighbor of another authority', () => {
  const ca = host.ca + other.host.ca;
  return withPair([host, { ...other.host, ca }], async (ports) => {
    const addresses = ports.map((port) => `127.0.0.1:${port}`);
    const said = await run(addresses, { ...runner, ca });
    assert.match(said, /^1 .*pair-n0 got no answer from pair-n1: .*add .* to this node's CA file/s);
  });
});

timedTest('--tls-ca may begin with an authority that has expired', async () => {
  const expired = await makeCertificates(new Date(Date.now() - 1000));
  const ca = expired.host.ca + host.ca;
  const renewed = { ...host, ca };
  await withPair([renewed, renewed], async (ports) => {
    assert.match(await run(ports.map(toUrl), { ...runner, ca }), /^0 /);
    assert.match(
      await run(ports.map(toUrl), { ...runner, ca: expired.host.ca }),
      /^2 .*expired at/,
    );
  });
});

timedTest('a node sends an empty response over HTTPS in each protocol', () =>
  withPair([SERVING, SERVING], async ([port]) => {
    for (const create of [createConnectTransport, createGrpcWebTransport]) {
      const transport = create({ baseUrl: toUrl(port), httpVersion: '1.1', nodeOptions: TRUSTING });
      const client = createClient(NodeService, transport);
      const options = { headers: { 'gossip-token': 'owner' } };
      assert.equal(await client.configureNode({ index: 1 }, options), {
        $typeName: 'gossip.v1.ConfigureNodeResponse',
      });
    }
  }),
);

for (const [scheme, credentials] of [['http'], ['https', host]]) {
  timedTest(`a host is found at its ${scheme} URL`, () =>
    withHosts(
      1,
      async ([{ port }]) => {
        const url = `${scheme}://127.0.0.1:${port}`;
        assert.match(await run(url, runner), /^0 /);
        assert.match(await call(`inspect ${url}`, runner), /^0 Host /);
        const refused = await call(`inspect ${url}`, runner, { GOSSIP_TOKEN: '' });
        assert.match(refused, /^2 .*the host at .* requires a token/);
      },
      { credentials, token: 'owner', version: VERSION.gossip },
    ),
  );
}

test.run();
