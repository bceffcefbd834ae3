import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { spellInPod } from './pod-spelling.ts';

test('a pod names a field of the Simulation only if the resource has it', () => {
  assert.is(spellInPod('faults.crash.at'), 'spec.faults.crash.at');
  assert.is(spellInPod({ nodesPerHost: 4 }), '"nodesPerHost: 4"');
  assert.is(spellInPod('tlsCert'), '--tls-cert');
  assert.is(spellInPod('jobs'), "the pod's CPU limit");
});

test.run();
