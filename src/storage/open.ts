import { resolve } from 'node:path';
import { createDirectoryStorage } from './directory.ts';
import { prepareFolder } from './file-system.ts';
import type { StorageListener } from './minio-connection.ts';
import { parseS3Address } from './s3-address.ts';
import type { Storage } from './storage.ts';

/**
 * Opens the storage at `where`, which is a folder or `s3://bucket[/prefix]`. For S3, the server's address and the
 * credentials are read from environment variables (see `minioSettings`). Folders and buckets are created at the first
 * write.
 *
 * @throws GossipError `input` if `where` or an environment variable is invalid, or the server is unreachable
 */
export async function openStorage(
  where: string,
  environment: Readonly<Record<string, string | undefined>>,
  listener: StorageListener = {},
): Promise<Storage> {
  if (isFolder(where)) return createDirectoryStorage(where);
  const address = parseS3Address(where);
  // Loaded only when needed, so that hosts start fast.
  const { minioSettings } = await import('./minio-settings.ts');
  const settings = minioSettings(environment, where);
  const { createMinioStorage } = await import('./minio.ts');
  return createMinioStorage(address, settings, listener);
}

/**
 * Opens a storage for a command that will write to it. A local folder is created immediately, so that an unwritable
 * folder is rejected before any run starts.
 */
export async function openStorageToWrite(
  ...[where, environment, listener]: Parameters<typeof openStorage>
): Promise<Storage> {
  if (isFolder(where)) await prepareFolder(resolve(where));
  return openStorage(where, environment, listener);
}

/** Whether a results location is a folder, as opposed to a URL. */
export function isFolder(where: string): boolean {
  return !/^(s3:|[a-z][a-z0-9+.-]*:\/\/)/i.test(where);
}
