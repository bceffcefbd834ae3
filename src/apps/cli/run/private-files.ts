import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { GossipError } from '../../../base/errors/index.ts';

/** Writes a file that only this user can read, and returns its path. */
export type SavePrivately = (name: string, text: string) => Promise<string>;

/**
 * Runs an action that stores a token in temporary files, and removes them afterward. The action must end on SIGTERM.
 *
 * @param command how a message names the flag or command that needs the files
 * @throws GossipError `failed` if they cannot be written
 */
export async function withPrivateFiles<Result>(
  command: string,
  action: (save: SavePrivately) => Promise<Result>,
): Promise<Result> {
  function fail(cause: Error): never {
    throw new GossipError(
      'failed',
      `${command} cannot store the token: ${cause.message}; set TMPDIR to a folder that you may write to and that has free space`,
      { cause },
    );
  }
  const folder = await mkdtemp(join(tmpdir(), 'gossip-')).catch(fail);
  // Closing the terminal should also remove the token.
  const hangUp = (): boolean => process.emit('SIGTERM', 'SIGTERM');
  process.on('SIGHUP', hangUp);
  try {
    return await action(async (name, text) => {
      const path = join(folder, name);
      await writeFile(path, text, { mode: 0o600 }).catch(fail);
      return path;
    });
  } finally {
    process.off('SIGHUP', hangUp);
    await rm(folder, { recursive: true, force: true });
  }
}
