import { useState } from 'preact/hooks';
import type { Search } from '../../../../../base/gen/gossip/v1/best_pb.ts';
import { bestClient } from '../../calls/searches.ts';
import { errorText } from '../../calls/use-request.ts';
import { download } from '../../charts/download.ts';

/** Offers the file that the commands of a search name, and says if they need others. */
export function GraphFile({ search: { id, graphFile, hasOwnFiles } }: { search: Search }) {
  const [problem, setProblem] = useState('');
  async function save() {
    setProblem('');
    try {
      const { yaml } = await bestClient.getSearchGraph({ id });
      download(graphFile, new Blob([yaml], { type: 'application/yaml' }));
    } catch (error) {
      setProblem(errorText(error));
    }
  }
  if (graphFile === '' && !hasOwnFiles) return null;
  return (
    <p class="row graph-file">
      {graphFile !== '' && (
        <>
          <button type="button" onClick={save}>
            Download {graphFile}
          </button>
          <span class="quiet">Run the commands in the folder that has this file.</span>
        </>
      )}
      {hasOwnFiles && (
        <span class="quiet">
          The commands name files of yours that are not stored with the search: give them their
          paths.
        </span>
      )}
      {problem && <span class="wrong">{problem}</span>}
    </p>
  );
}
