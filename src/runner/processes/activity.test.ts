import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { needs } from '../../base/needs.fixture.ts';
import { createCpuActivityCheck } from './activity.ts';

test('a program that only waits for a check does not end before its answer', () => {
  const script = `import('${import.meta.resolve('./activity.ts')}')
    .then(({ createCpuActivityCheck }) => createCpuActivityCheck(1)(200))
    .then(() => console.log('answered'))`;
  const args = ['Deno' in globalThis ? 'eval' : '--eval', script];
  assert.is(execFileSync(process.execPath, args, { encoding: 'utf8' }), 'answered\n');
});

needs(test, 'sh')(
  'a runnable process counts as computing even between clock ticks, and a stopped one does not',
  async () => {
    const child = spawn('sh', ['-c', 'echo; while :; do :; done']);
    try {
      await once(child.stdout, 'data');
      const isComputing = createCpuActivityCheck(child.pid);
      for (let poll = 0; poll < 20; poll++) assert.ok(await isComputing(0));
      child.kill('SIGSTOP');
      // The signal takes effect only once the process gets a core.
      let polls = 0;
      while (polls < 200 && (await isComputing(50))) polls++;
      assert.ok(polls < 200);
    } finally {
      child.kill('SIGKILL');
      await once(child, 'exit');
    }
  },
);

test.run();
