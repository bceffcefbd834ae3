// node e2e/simulator/lanes-in-browser.ts [COUNT]: checks that repetitions in lanes are the same in a headless Chromium as on
// Node, and the same as one by one. Needs Chromium on PATH.
import * as assert from 'node:assert/strict';
import { evaluateInChromium } from '../../testing/evaluate-in-chromium.ts';
import { roundsInLanes } from './rounds-in-lanes.ts';

const count = Number(process.argv[2] ?? 30);
const module = new URL('rounds-in-lanes.ts', import.meta.url);
const theirs = await evaluateInChromium<number[]>(module, `roundsInLanes(${count})`);
assert.deepEqual(theirs, await roundsInLanes(count));
console.log(`${theirs.length} simulations in Chromium are as on Node`);
