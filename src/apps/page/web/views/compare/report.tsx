import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type {
  CompareSimulationsResponse,
  ReportFigure,
} from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { type SimulationClient, useClient } from '../../calls/client.ts';
import { useServer } from '../../calls/server.ts';
import { useCall } from '../../calls/use-request.ts';
import { download, fileName } from '../../charts/download.ts';
import { DownloadButton } from '../../charts/download-button.tsx';
import { humanizeText } from '../../simulation-titles.ts';

type ReportProps = Pick<CompareSimulationsResponse, 'contestants' | 'baseline'>;

/** A button that downloads an HTML report, shown only if the server offers reports. `title` names the file. */
export function Report({
  title,
  request,
}: {
  title: string;
  request: Parameters<SimulationClient['getReport']>[0];
}) {
  const client = useClient();
  const { value: server } = useServer();
  if (!server?.hasReports) return null;
  async function fetchFile() {
    const { html } = await client.getReport(request);
    download(`${fileName(title)}.html`, new Blob([html], { type: 'text/html' }));
  }
  return <DownloadButton label="Download report" fetchFile={fetchFile} />;
}

/**
 * If a comparison has at most this many runs, the section with the report's figures starts expanded, and the figures
 * are requested immediately.
 */
const MAX_AUTO_LOAD_RUNS = 500;

/**
 * Shows the figures of the report: the progress curves of all runs, and the number of rounds plotted against graph
 * measures. The server must read every run to draw these figures. So if there are many runs, the figures are requested
 * only when the user expands the section.
 */
export function ReportFigures(compared: ReportProps) {
  const { value: server } = useServer();
  const runs = compared.contestants.reduce((sum, { runs }) => sum + runs.length, 0);
  const [isOpen, setOpen] = useState(runs <= MAX_AUTO_LOAD_RUNS);
  if (!server?.hasReports) return null;
  return (
    <details
      class="report-figures"
      open={isOpen}
      onToggle={(event) => setOpen(event.currentTarget.open)}
    >
      <summary>Curves of all runs</summary>
      {isOpen && <Figures {...compared} />}
    </details>
  );
}

function Figures({ contestants, baseline }: ReportProps) {
  const candidates = contestants.flatMap(({ contestant }) => contestant ?? []);
  const { value, error } = useCall('getReport', { contestants: candidates, baseline });
  if (error !== undefined) return <p class="wrong">{error}</p>;
  if (value === undefined) return <p class="quiet">Loading…</p>;
  if (value.figures.length === 0) return <p class="quiet">These runs have no stored curves.</p>;
  return value.figures.map((figure) => <ServerFigure key={figure.title} figure={figure} />);
}

/** Shows the wide or the narrow version of a server-rendered figure, whichever fits the available width. */
export function ServerFigure({
  figure: { title, caption, wide, narrow },
}: {
  figure: ReportFigure;
}) {
  return (
    <figure class="chart drawn">
      <figcaption>
        <b>{humanizeText(title)}</b>
      </figcaption>
      <Svg kind="wide" label={title} text={wide} />
      <Svg kind="narrow" label={title} text={narrow} />
      <p class="quiet small">{caption}</p>
    </figure>
  );
}

function Svg({ kind, label, text }: { kind: string; label: string; text: string }) {
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const parsed = new DOMParser().parseFromString(text, 'image/svg+xml');
    // Replace only the underscores in names, instead of calling `humanizeText`. That function can make names longer,
    // and they would no longer fit the space that the server reserved for them.
    const texts = parsed.createTreeWalker(parsed, NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
      const { currentNode: node } = texts;
      if (node.parentElement?.closest('text'))
        node.nodeValue = node.nodeValue!.replaceAll('_', ' ');
    }
    box.current!.replaceChildren(parsed.documentElement);
  }, [text]);
  return <div class={kind} role="img" aria-label={label} ref={box} />;
}
