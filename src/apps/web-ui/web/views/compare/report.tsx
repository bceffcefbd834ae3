import './report.css';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type {
  GetAnswerResponse,
  ReportFigure,
} from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { useClient } from '../../calls/client.ts';
import { useServer } from '../../calls/server.ts';
import { useCall } from '../../calls/use-request.ts';
import { download, fileName } from '../../charts/download.ts';
import { DownloadButton } from '../../charts/download-button.tsx';
import { PictureButtons } from '../../charts/frame.tsx';
import type { Picture } from '../../charts/svg.ts';
import { humanizeText } from '../../simulation-titles.ts';
import type { AnswerRequest } from './request.ts';

/** A request, and the server's answer to it. */
export interface ReportProps {
  readonly request: AnswerRequest;
  readonly response: GetAnswerResponse;
}

/** A button that downloads an HTML report, shown only if the server offers reports. `title` names the file. */
export function Report({ title, request }: { title: string; request: AnswerRequest }) {
  const client = useClient();
  const { value: server } = useServer();
  if (!server?.hasReports) return null;
  async function fetchFile() {
    const { html } = await client.getReport({ answerTo: request });
    download(`${fileName(title)}.html`, new Blob([html], { type: 'text/html' }));
  }
  return <DownloadButton label="Download report" fetchFile={fetchFile} />;
}

/**
 * Shows the figures that only the report has: the progress curves of all runs, and an outcome plotted against graph
 * measures. The server must read every run to draw them, so they are requested only once the section is open.
 */
export function ReportFigures({
  isInitiallyOpen = false,
  ...props
}: ReportProps & { isInitiallyOpen?: boolean }) {
  const { value: server } = useServer();
  const [isOpen, setOpen] = useState(isInitiallyOpen);
  if (!server?.hasReports) return null;
  return (
    <details
      class="report-figures folded"
      open={isOpen}
      onToggle={(event) => setOpen(event.currentTarget.open)}
    >
      <summary>Curves of all runs</summary>
      {isOpen && <Figures {...props} />}
    </details>
  );
}

function Figures({ request, response }: ReportProps) {
  const { value, error } = useCall('getReport', { answerTo: request });
  if (error !== undefined) return <p class="wrong">{error}</p>;
  if (value === undefined) return <p class="quiet">Loading…</p>;
  const figures = value.figures.filter(
    ({ title }) => !response.figures.some((shown) => shown.title === title),
  );
  if (figures.length === 0) return <p class="quiet">These runs have no stored curves.</p>;
  return figures.map((figure) => <ServerFigure key={figure.title} figure={figure} />);
}

/** Shows the wide or the narrow version of a server-rendered figure, whichever fits the available width. */
export function ServerFigure({
  figure: { title, caption, wide, narrow },
}: {
  figure: ReportFigure;
}) {
  const heading = humanizeText(title);
  return (
    <figure class="chart drawn">
      <figcaption>
        <b>{heading}</b>
        <span class="downloads">
          <PictureButtons
            title={heading}
            fileName={title}
            picture={() => toPicture(heading, wide)}
          />
        </span>
      </figcaption>
      <Svg kind="wide" label={title} text={wide} />
      <Svg kind="narrow" label={title} text={narrow} />
      <details class="quiet small">
        <summary>About this figure</summary>
        {caption}
      </details>
    </figure>
  );
}

function Svg({ kind, label, text }: { kind: string; label: string; text: string }) {
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => box.current!.replaceChildren(parseFigure(text)), [text]);
  return <div class={kind} role="img" aria-label={label} ref={box} />;
}

function parseFigure(text: string): Element {
  const parsed = new DOMParser().parseFromString(text, 'image/svg+xml');
  // Replace only the underscores in names, instead of calling `humanizeText`. That function can make names longer,
  // and they would no longer fit the space that the server reserved for them.
  const texts = parsed.createTreeWalker(parsed, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    const { currentNode: node } = texts;
    if (node.parentElement?.closest('text') && !/[<>]/.test(node.nodeValue!))
      node.nodeValue = node.nodeValue!.replaceAll('_', ' ');
  }
  return parsed.documentElement;
}

/** Converts a figure for a file. It gets its light colors, because few programs understand `light-dark()`. */
function toPicture(title: string, text: string): Picture {
  const svg = parseFigure(text);
  for (const { attributes } of [svg, ...svg.querySelectorAll('*')]) {
    for (const attribute of attributes)
      attribute.value = attribute.value.replaceAll(/light-dark\((#\w+), #\w+\)/g, '$1');
  }
  const [width, height] = ['width', 'height'].map((name) => Number(svg.getAttribute(name)));
  return { width, height, title, shapes: [], markup: new XMLSerializer().serializeToString(svg) };
}
