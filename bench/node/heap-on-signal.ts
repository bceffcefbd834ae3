/**
 * Is loaded into a host before its program (--import). On SIGUSR2, it collects garbage and writes the bytes that
 * objects and buffers use to the file HEAP_FOLDER/pid.
 */
import { renameSync, writeFileSync } from 'node:fs';
import { collectGarbage } from '../../testing/collect-garbage.ts';

process.on('SIGUSR2', async () => {
  const heap = await collectGarbage();
  const file = `${process.env.HEAP_FOLDER}/${process.pid}`;
  writeFileSync(`${file}.new`, String(heap));
  renameSync(`${file}.new`, file);
});
