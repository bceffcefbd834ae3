import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { complete, ring, star } from '../../graph/generators/index.ts';
import { packNodeServices } from './packing.ts';

const LAPTOP = { cores: 2, memory: 16e9, openFiles: 20_000 };

function pack(graphs, machine = {}, requested = undefined) {
  const { processes, nodesPerHost, note } = packNodeServices(graphs, requested, {
    ...LAPTOP,
    ...machine,
  });
  return [processes, nodesPerHost, note !== undefined];
}

test('up to 12 nodes get a process each, and more only on request', () => {
  assert.equal(pack([ring(12)]), [12, 1, false]);
  assert.equal(pack([complete(34), ring(5)], { openFiles: 256 }, 1), [34, 1, false]);
  assert.equal(pack([ring(100)], {}, 30), [4, 30, false]);
});

test('more nodes are packed onto the free cores', () => {
  assert.equal(pack([ring(5), ring(13)]), [1, 13, false]);
  assert.equal(pack([ring(1000)], { cores: 3 }), [2, 500, false]);
  assert.equal(pack([ring(1000)], { cores: 64 }), [4, 250, false]);
  assert.equal(pack([ring(34)], { openFiles: 128 }), [3, 12, false]);
});

test('too little memory or too few files pack a few nodes too, with a note', () => {
  assert.equal(pack([ring(12)], { memory: 5e8 }), [1, 12, true]);
  assert.equal(pack([ring(12)], { openFiles: 70 }), [2, 6, true]);
});

test('sockets need more processes, most of all around a hub', () => {
  assert.equal(pack([ring(1000)], { openFiles: 7024 }), [1, 1000, false]);
  assert.equal(pack([ring(1000)], { openFiles: 7023 }), [2, 500, false]);
  assert.equal(pack([ring(1000)], { openFiles: 4096 }), [2, 500, false]);
  assert.equal(pack([star(1000)], { openFiles: 4096 }), [3, 334, false]);
});

test('a dense graph needs no more processes than one of degree 8', () => {
  assert.equal(pack([complete(1000)]), [1, 1000, false]);
  assert.equal(pack([complete(1000)], { openFiles: 4096 }), [5, 200, false]);
});

test('refuses what does not fit, and names what would', () => {
  const refusal = (...args) => {
    try {
      return `accepted as ${pack(...args)}`;
    } catch (error) {
      return error.message;
    }
  };
  assert.match(
    refusal([ring(1000)], { openFiles: 1024 }),
    /^1,000 node services do not fit on this machine.*the runner would need up to 1,027 open files/,
  );
  assert.match(
    refusal([ring(1000)], { openFiles: 4096 }, 1000),
    /7,024 open files.*nodesPerHost: 500/,
  );
  assert.match(refusal([ring(1000)], {}, 1), /of memory.*nodesPerHost: 1000/);
});

test.run();
