// node e2e/simulator/time-in-browser.ts: checks that a headless Chromium executes the golden traces of the event engine. Needs
// Chromium on PATH.
import * as assert from 'node:assert/strict';
import golden from '../../src/simulator/engine/events/golden.json' with { type: 'json' };
import { evaluateInChromium } from '../../testing/evaluate-in-chromium.ts';

const module = new URL('../../src/simulator/engine/events/golden.fixture.ts', import.meta.url);
assert.deepEqual(await evaluateInChromium(module, 'goldenTraces()'), golden);
console.log(`${Object.keys(golden).length} runs in time in Chromium have their golden traces`);
