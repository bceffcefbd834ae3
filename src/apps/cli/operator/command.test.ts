import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { hasSignalHandler } from '../../../base/runtime/signals.ts';
import { gossip } from '../command.fixture.ts';

for (const [what, args, words] of [
  [
    'an invalid namespace',
    ['--namespaces', 'a,B_c'],
    /--namespaces: "B_c" is not a valid namespace/,
  ],
  ['an invalid label', ['--namespace-selector', 'a in (b)'], /"a in \(b\)" is not a valid label/],
  [
    'an invalid place for results',
    ['--results', 'folder'],
    /"folder" is not a valid results location/,
  ],
  ['0 concurrent Simulations', ['--simulations-at-once', '0'], /integer from 1 to 1000/],
  ['an unknown flag', ['--hosts', '3'], /--hosts/],
] as const) {
  test(`rejects ${what}`, async () => {
    const { code, stderr } = await gossip('operator', ...args);
    assert.is(code, 2);
    assert.match(stderr, words);
    assert.not.match(stderr, /\n\s+at /);
  });
}

test('names what is missing without a cluster, and stops handling signals', async () => {
  const { KUBECONFIG } = process.env;
  process.env.KUBECONFIG = '/nowhere/config';
  try {
    const { code, stderr } = await gossip('operator');
    assert.is(code, 2);
    assert.match(stderr, /KUBECONFIG/);
    assert.not.ok(hasSignalHandler());
  } finally {
    if (KUBECONFIG === undefined) delete process.env.KUBECONFIG;
    else process.env.KUBECONFIG = KUBECONFIG;
  }
});

test.run();
