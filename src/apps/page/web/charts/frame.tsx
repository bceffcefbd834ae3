import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { Scroll } from '../table.tsx';
import { resolvePalette } from './colors.ts';
import { downloadCsv, fileName } from './download.ts';
import { type ChartPalette, downloadPng, downloadSvg, type Picture } from './svg.ts';

export interface ChartFrameProps {
  title: string;
  /** The title that downloaded files are named after. */
  fileName: string;
  csv: () => string;
  /** Draws the chart for a file, in the light theme. */
  picture: (palette: ChartPalette, scheme: 'light') => Picture;
  /** Renders the data as a table, when the user opens it. */
  table: () => ComponentChildren;
  children: ComponentChildren;
}

/** The frame of a chart: title, download buttons and a table of the data. */
export function ChartFrame(props: ChartFrameProps) {
  const [isOpen, setOpen] = useState(false);
  const name = fileName(props.fileName);
  const drawn = () => {
    const palette = resolvePalette('light');
    return [name, props.picture(palette, 'light'), palette.ground] as const;
  };
  return (
    <figure class="chart">
      <figcaption>
        <b>{props.title}</b>
        <span class="downloads">
          <button
            type="button"
            aria-label={`Download ${props.title} as CSV`}
            onClick={() => downloadCsv(name, props.csv())}
          >
            CSV
          </button>
          <button
            type="button"
            aria-label={`Download ${props.title} as SVG`}
            onClick={() => downloadSvg(...drawn())}
          >
            SVG
          </button>
          <button
            type="button"
            aria-label={`Download ${props.title} as PNG`}
            onClick={() => void downloadPng(...drawn())}
          >
            PNG
          </button>
        </span>
      </figcaption>
      {props.children}
      <details onToggle={(event) => setOpen(event.currentTarget.open)}>
        <summary>Data</summary>
        {isOpen && <Scroll label={`Data: ${props.title}`}>{props.table()}</Scroll>}
      </details>
    </figure>
  );
}
