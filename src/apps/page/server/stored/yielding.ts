import { createBreath } from '../../replay/index.ts';

/** Yields the same items, and lets other tasks run in between. */
export async function* breathing<T>(items: AsyncIterable<T>): AsyncGenerator<T> {
  const breathe = createBreath();
  for await (const item of items) {
    yield item;
    await breathe();
  }
}
