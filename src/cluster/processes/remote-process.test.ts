import { execFileSync } from 'node:child_process';
import { test } from 'uvu';
import * as assert from 'uvu/assert';

test('a program that only waits for a check does not end before its answer', () => {
  const script = `import('${import.meta.resolve('./remote-process.ts')}')
    .then(({ createCpuActivityCheck }) => createCpuActivityCheck(1)?.(200))
    .then(() => console.log('answered'))`;
  const args = ['Deno' in globalThis ? 'eval' : '--eval', script];
  assert.is(execFileSync(process.execPath, args, { encoding: 'utf8' }), 'answered\n');
});

test.run();
