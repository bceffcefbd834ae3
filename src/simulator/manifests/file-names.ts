/** Keeps the folders of the user's machine out of what is shared with others. */
import { countParentFolders } from '../results/layout.ts';
import type { Manifest } from './manifest.ts';

/** Returns the end of a POSIX or Windows path: the file's name, after at most `folders` of its parent folders. */
export function shortenPath(path: string, folders = 0): string {
  const parts = path.split(/[/\\]/);
  return parts.slice(-1 - folders).join('/');
}

/**
 * Returns a manifest for pages, archives and the API. A stored one has the paths of graphs that are not stored with it,
 * and an older one has the paths of all files.
 */
export function withoutPaths(manifest: Manifest): Manifest {
  const shared = structuredClone(manifest);
  for (const graph of shared.graphs) graph.file = shortenPath(graph.file);
  for (const code of [shared.strategy, shared.protocol]) {
    // The keys of the stored code include these folders.
    if (code) code.file = shortenPath(code.file, countParentFolders(code.imports));
  }
  return shared;
}
