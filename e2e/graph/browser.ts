// node e2e/graph/browser.ts: checks that a headless Chromium generates the same graphs of every family as Node. Needs
// Chromium on PATH.
import * as assert from 'node:assert/strict';
import { evaluateInChromium } from '../../testing/evaluate-in-chromium.ts';
import { edgesOfExamples } from './edges-of-examples.ts';

const module = new URL('edges-of-examples.ts', import.meta.url);
const theirs = await evaluateInChromium<string[]>(module, 'edgesOfExamples()');
assert.deepEqual(theirs, edgesOfExamples());
console.log(`${theirs.length} graphs of Chromium are the same as on Node`);
