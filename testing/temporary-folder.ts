import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const folders: string[] = [];
process.once('exit', () => {
  // A node that is stopping may still save its state there.
  for (const folder of folders) rmSync(folder, { recursive: true, maxRetries: 10, force: true });
});

/** Returns the path of a new folder, which is removed when this process exits. */
export function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'gossip-e2e-'));
  folders.push(folder);
  return folder;
}
