/**
 * Objects under keys, in a folder, MinIO or another S3 server. storage.ts is the interface.
 */
export { createDirectoryStorage } from './directory.ts';
export { getRetryDelay } from './minio-errors.ts';
export { openStorage, openStorageToWrite } from './open.ts';
export { parseS3Address } from './s3-address.ts';
export { type Content, compareKeys, keySegments, type Storage } from './storage.ts';
