import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { BRANDES } from '../gen/kernel.ts';
import { loadKernel, type MemoryOwner } from './kernel.ts';

const MIB = 2 ** 20;

test('kernels of one owner share a memory until one needs far more', () => {
  const owner: MemoryOwner = {};
  function memoryFor(bytes: number) {
    const { buffer } = loadKernel(BRANDES, [], owner).divide({ sums: bytes });
    assert.ok(buffer.byteLength > bytes);
    assert.ok(buffer === owner.memory.buffer);
    return owner.memory;
  }
  const first = memoryFor(8);
  assert.ok(memoryFor(10 * MIB) === first);
  assert.ok(memoryFor(8) === first);
  const larger = memoryFor(100 * MIB);
  assert.ok(larger !== first);
  assert.ok(memoryFor(200 * MIB) === larger);
});

test('a memory does not reserve the address space of the largest one', () => {
  const owner: MemoryOwner = {};
  loadKernel(BRANDES, [], owner).divide({ sums: 8 });
  assert.throws(() => owner.memory.grow(2 ** 14), /maximum/i);
});

test('areas beyond 32-bit addresses are refused, and the kernel still works', () => {
  const kernel = loadKernel(BRANDES);
  assert.is(kernel.divide({ sums: 2 ** 32 }), null);
  assert.ok(kernel.divide({ sums: 8 }));
});

test.run();
