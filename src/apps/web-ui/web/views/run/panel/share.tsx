import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { resolvePalette } from '../../../charts/colors.ts';
import { csv, downloadCsv, fileName } from '../../../charts/download.ts';
import { FormatButton } from '../../../charts/frame.tsx';
import { downloadPng, downloadSvg } from '../../../charts/svg.ts';
import { CAN_COPY, copyText } from '../../../copy.tsx';
import { resolveGraphTheme } from '../../../graph/colors.ts';
import { type GraphMoment, graphPicture } from '../../../graph/graph-picture.ts';
import type { valueRecords } from './nodes.ts';

const LOCAL_HOSTS = /^(|localhost|127\..*|\[::1\])$/;

/** Controls for sharing the selected moment of a run: a link to it, and the download buttons in `children`. */
export function Share({ link, children }: { link: string; children: ComponentChildren }) {
  const [copied, setCopied] = useState({ url: '', said: '' });
  const url = new URL(link, location.href).href;
  return (
    <section class="sharing" aria-label="Share this moment">
      <p class="row tight">
        <b class="grow">Share</b>
        <button
          type="button"
          onClick={async () => setCopied({ url, said: CAN_COPY ? await copyText(url) : '' })}
        >
          {CAN_COPY ? 'Copy link' : 'Show link'}
        </button>
        {children}
      </p>
      <div role="status" class="quiet">
        {copied.url === url && (
          <>
            <input readOnly aria-label="Link to this moment" value={url} /> {copied.said}{' '}
            {LOCAL_HOSTS.test(location.hostname) && (
              <>
                The link works only on this computer. To share with others, send an image, or a file
                created with <code>gossip page export</code>.
              </>
            )}
          </>
        )}
      </div>
    </section>
  );
}

interface DownloadsProps {
  /** The name of downloaded files, without extension. */
  readonly name: string;
  readonly moment: () => Omit<GraphMoment, 'palette' | 'colors'>;
  readonly values: () => ReturnType<typeof valueRecords>;
}

/** Buttons that download an image of the graph, or the node values, for the selected moment of the run. */
export function Downloads({ name, moment, values }: DownloadsProps) {
  const file = fileName(name);
  const picture = () => {
    const palette = resolvePalette('light');
    return [
      graphPicture({ ...moment(), palette, colors: resolveGraphTheme('light').nodes }),
      palette.ground,
    ] as const;
  };
  return (
    <span class="row tight downloads">
      <FormatButton what="the graph" format="PNG" save={() => downloadPng(file, ...picture())} />
      <FormatButton what="the graph" format="SVG" save={() => downloadSvg(file, ...picture())} />
      <FormatButton what="the values" format="CSV" save={() => downloadCsv(file, csv(values()))} />
    </span>
  );
}
