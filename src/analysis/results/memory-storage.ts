import type { Content, Storage } from '../../simulation/storage/index.ts';

/** Creates a write-only storage in memory, and returns it with its objects. */
export function createKept(): { objects: Map<string, Uint8Array>; storage: Storage } {
  const objects = new Map<string, Uint8Array>();
  async function* nothing() {}
  return {
    objects,
    storage: {
      async put(key, content) {
        objects.set(key, bytesOf(content));
        return true;
      },
      get: async () => null,
      async remove(key) {
        objects.delete(key);
      },
      list: nothing,
      folders: nothing,
      describe: () => 'memory',
    },
  };
}

function bytesOf(content: Content): Uint8Array {
  if (typeof content === 'string') return Buffer.from(content);
  return content instanceof Uint8Array ? content : Buffer.concat(content);
}
