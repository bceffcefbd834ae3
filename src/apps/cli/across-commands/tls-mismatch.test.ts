import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { VERSION } from '../../../base/runtime/version.ts';
import { withHosts } from '../../../hosts/server/host.fixture.ts';
import { withNode } from '../../../node/served-node.fixture.ts';
import type { Credentials } from '../../../server/tls/credentials.ts';
import { makeCertificates } from '../../../server/tls/make-certificates.ts';
import { timedTest } from '../../../server/within.fixture.ts';
import { gossip, inFolder, KARATE } from '../command.fixture.ts';

const soon = new Date(Date.now() + 3_600_000);
const [ours, other, old] = await Promise.all(
  [soon, soon, new Date(Date.now() - 1000)].map((until) => makeCertificates(until)),
);

type Shown = Required<Credentials> | undefined;
/** The credentials of a host and of its caller, and the message; null: the command succeeds. */
const CASES: Record<string, [host: Shown, caller: Shown, message: RegExp | null]> = {
  'matching certificates': [ours.host, ours.runner, null],
  'no certificates': [
    ours.host,
    undefined,
    /if it uses TLS, add --tls-cert, --tls-key and --tls-ca/,
  ],
  'a host without TLS': [undefined, ours.runner, /does not use TLS: remove --tls-cert/],
  'another authority': [
    ours.host,
    other.runner,
    /certificate that cannot be verified with --tls-ca \(\w+/,
  ],
  'a wrong name': [
    ours.runner,
    ours.runner,
    /without the name host\.gossip\.internal: start the host/,
  ],
  'an expired host': [
    old.host,
    ours.runner,
    /certificate that has expired: repeat the command that made it/,
  ],
  'a caller with the role of a host': [
    ours.host,
    ours.host,
    /was issued for another role; use runner\.pem/,
  ],
  'a caller from another authority': [
    ours.host,
    { ...other.runner, ca: ours.runner.ca },
    /signed by the certificate authority that the host trusts \(its --tls-ca|issued by the authority that the server trusts \(see gossip host --tls-ca/,
  ],
};

for (const [name, [credentials, caller, message]] of Object.entries(CASES)) {
  timedTest(`the callers of hosts with ${name}`, () =>
    inFolder({ ...caller }, (folder) =>
      withHosts(
        1,
        async ([{ port }]) => {
          const address = `127.0.0.1:${port}`;
          const flags = Object.keys(caller ?? {}).flatMap((file) => [
            `--tls-${file}`,
            join(folder, file),
          ]);
          const simulate = [
            '--seed',
            '1',
            '--repetitions',
            '1',
            '--results',
            join(folder, 'results'),
          ];
          for (const command of [
            ['inspect', address],
            ['runner', KARATE, '--hosts', address, ...simulate],
            ...(message === null ? [] : [['inspect', address, '--watch']]),
          ]) {
            const { code, stderr } = await gossip(...command, ...flags);
            assert.is(code === 0, message === null, stderr);
            if (message !== null) assert.match(stderr, message, stderr);
          }
        },
        { credentials, version: VERSION.gossip },
      ),
    ),
  );
}

async function inspectPeerPort(address) {
  const { code, stderr } = await gossip('inspect', address);
  assert.is(code, 1);
  assert.match(stderr, /peer port.*give the gRPC port/, stderr);
  assert.not.match(stderr, '--tls');
}

timedTest("a host's peer port is not taken for TLS", () =>
  withHosts(1, ([host]) => inspectPeerPort(host.peerAddress)),
);

timedTest("a node service's peer port is not taken for TLS", () =>
  withNode({}, { transport: undefined }, (node) => inspectPeerPort(`127.0.0.1:${node.peerPort}`)),
);

test.run();
