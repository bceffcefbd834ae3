import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { joinDescriptions } from './join-declarations.ts';

test('the methods omit what the membership protocol says about items', () => {
  const upper = { text: 'Items are flooded.', when: { items: true } };
  const onItems = { text: 'Items are metadata updates.', when: { items: true } };
  const onPartitions = { text: 'Nodes reconnect.', when: { partition: true } };
  const lower = { methods: ['Nodes probe.', onItems, onPartitions] };
  const joined = joinDescriptions({ methods: [upper] }, lower, new Map());
  assert.equal(joined?.methods, [upper, 'Nodes probe.', onPartitions]);
});

test.run();
