// node e2e/storage/conformance.ts: runs the tests for all storages with the server that the environment names,
// for a missing bucket, and for a prefix in a bucket with other objects.
import { openStorage } from '../../src/storage/index.ts';
import { storageConformance } from '../../src/storage/storage.conformance.ts';

let count = 0;
const newBucket = () => `conformance-${process.pid}-${++count}`;
const opened = async (where: string) => ({
  storage: await openStorage(where, process.env, { notice: console.error }),
  cleanup: async () => {},
});

storageConformance('S3', () => opened(`s3://${newBucket()}`));

storageConformance('S3, below a prefix', async () => {
  const bucket = newBucket();
  const { storage } = await opened(`s3://${bucket}`);
  for (const key of ['a', 'below/it', 'below/prefi', 'below/prefix-a', 'below/prefixa', 'c/d']) {
    await storage.put(key, key);
  }
  return opened(`s3://${bucket}/below/prefix`);
});
