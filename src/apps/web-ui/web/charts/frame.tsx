import './charts.css';
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { Heads, Scroll } from '../table.tsx';
import { resolvePalette } from './colors.ts';
import { downloadCsv, fileName } from './download.ts';
import { type ChartPalette, downloadPng, downloadSvg, type Picture } from './svg.ts';

interface ChartFrameProps {
  title: string;
  /** The title that downloaded files are named after. */
  fileName: string;
  csv: () => string;
  /** Draws the chart for an exported file, in the light theme. */
  picture: (palette: ChartPalette, scheme: 'light') => Picture;
  /** Returns the rows of the data table, with the column names first. Called only while the table is expanded. */
  table: () => string[][];
  children: ComponentChildren;
}

/** The frame of a chart: title, download buttons and a table of the data. */
export function ChartFrame(props: ChartFrameProps) {
  const { title } = props;
  const [isOpen, setOpen] = useState(false);
  const name = fileName(props.fileName);
  return (
    <figure class="chart">
      <figcaption>
        <b>{title}</b>
        <span class="downloads">
          <FormatButton what={title} format="CSV" save={() => downloadCsv(name, props.csv())} />
          <PictureButtons title={title} fileName={name} picture={props.picture} />
        </span>
      </figcaption>
      {props.children}
      <details onToggle={(event) => setOpen(event.currentTarget.open)}>
        <summary>Data</summary>
        {isOpen && (
          <Scroll label={`Data: ${title}`}>
            <DataTable records={props.table()} />
          </Scroll>
        )}
      </details>
    </figure>
  );
}

/** The buttons that download a chart as SVG and as PNG. */
export function PictureButtons(props: Pick<ChartFrameProps, 'title' | 'fileName' | 'picture'>) {
  const exportArgs = () => {
    const palette = resolvePalette('light');
    return [fileName(props.fileName), props.picture(palette, 'light'), palette.ground] as const;
  };
  return (
    <>
      <FormatButton what={props.title} format="SVG" save={() => downloadSvg(...exportArgs())} />
      <FormatButton what={props.title} format="PNG" save={() => downloadPng(...exportArgs())} />
    </>
  );
}

function DataTable({ records: [[first, ...columns], ...records] }: { records: string[][] }) {
  const isByRound = first === 'round';
  return (
    <table>
      <thead>
        <tr>
          <Heads names={[first]} isNumber={isByRound} />
          <Heads names={columns} isNumber />
        </tr>
      </thead>
      <tbody>
        {records.map(([name, ...cells], index) => (
          <tr key={index}>
            <th scope="row" class={isByRound ? 'number' : undefined}>
              {name}
            </th>
            {cells.map((cell, column) => (
              <td class="number" key={column}>
                {cell}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/**
 * A button that downloads a chart or other content in one file format. `what` names the content, for the button's
 * accessible label.
 */
export function FormatButton(props: { what: string; format: string; save: () => unknown }) {
  const { what, format, save } = props;
  return (
    <button type="button" aria-label={`Download ${what} as ${format}`} onClick={save}>
      {format}
    </button>
  );
}
