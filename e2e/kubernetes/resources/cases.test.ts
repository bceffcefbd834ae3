import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { simulationResource } from '../../../src/simulator/requests/index.ts';
import { VALUES } from './cases.ts';

test('every field of a Simulation has values to try on a cluster', () => {
  assert.equal(Object.keys(VALUES).sort(), Object.keys(simulationResource.shape.spec.shape).sort());
});

test.run();
