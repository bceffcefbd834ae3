import { existsSync } from 'node:fs';
import { inputError } from '../../../base/errors/index.ts';
import { readCommunities } from '../../../graph/communities/index.ts';
import type { GraphSource } from '../../../graph/index.ts';
import type { RunFlags } from '../flags/run-flags.ts';
import { notice } from '../terminal/print.ts';

/** Values of --communities that are not files. */
const WORDS = ['louvain', 'planted'];

/**
 * Reads the file that --communities names.
 *
 * @returns a function that adds the communities to a graph, and throws GossipError `input` if the graph has other
 * nodes. undefined if the flag names no file
 * @throws GossipError `input` if the file is missing or invalid
 */
export async function communitiesOf({
  communities,
}: RunFlags): Promise<((graph: GraphSource) => GraphSource) | undefined> {
  if (communities === undefined || WORDS.includes(communities)) return undefined;
  if (!existsSync(communities)) {
    throw inputError(
      `--communities ${communities}: there is no such file; use louvain, planted, or a file with the community of each node`,
    );
  }
  const give = await readCommunities(communities);
  const known = new Map<GraphSource, GraphSource>();
  return (graph) => {
    const before = known.get(graph);
    if (before !== undefined) return before;
    const { source, notices } = give(graph);
    notices.forEach(notice);
    known.set(graph, source);
    return source;
  };
}
