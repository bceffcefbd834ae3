import type { CompareSimulationsResponse } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { useClient } from '../../calls/client.ts';
import { useServer } from '../../calls/server.ts';
import { download, fileName } from '../../charts/download.ts';
import { DownloadButton } from '../../charts/download-button.tsx';
import { graphsOf } from './words.ts';

/** Downloads the comparison as an HTML report, if the server offers reports. */
export function Report({
  contestants,
  baseline,
}: Pick<CompareSimulationsResponse, 'contestants' | 'baseline'>) {
  const client = useClient();
  const { value: server } = useServer();
  if (!server?.hasReports) return null;
  async function fetchFile() {
    const asked = contestants.flatMap(({ contestant }) => contestant ?? []);
    const { html } = await client.getReport({ contestants: asked, baseline });
    const name = fileName(`compare-${graphsOf(contestants).join('-')}`);
    download(`${name}.html`, new Blob([html], { type: 'text/html' }));
  }
  return <DownloadButton label="Download report" fetchFile={fetchFile} />;
}
