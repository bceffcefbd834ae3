import { resolvePalette } from '../../../charts/colors.ts';
import { csv } from '../../../charts/csv.ts';
import { downloadCsv, downloadPng, downloadSvg, fileName } from '../../../charts/download.ts';
import { type GraphMoment, graphPicture } from '../../../graph/graph-picture.ts';
import { themeNow } from '../../../graph/theme.ts';
import type { valueRecords } from './value-records.ts';

export interface DownloadsProps {
  /** The name of downloaded files, without extension. */
  readonly name: string;
  readonly moment: () => Omit<GraphMoment, 'palette' | 'colors'>;
  readonly values: () => ReturnType<typeof valueRecords>;
}

/** Buttons that download the graph and its values at the moment shown. */
export function Downloads({ name, moment, values }: DownloadsProps) {
  const file = fileName(name);
  const picture = () => {
    const palette = resolvePalette('light');
    return [
      graphPicture({ ...moment(), palette, colors: themeNow('light').nodes }),
      palette.ground,
    ] as const;
  };
  return (
    <span class="row tight downloads">
      <button
        type="button"
        aria-label="Download the graph as PNG"
        onClick={() => void downloadPng(file, ...picture())}
      >
        PNG
      </button>
      <button
        type="button"
        aria-label="Download the graph as SVG"
        onClick={() => downloadSvg(file, ...picture())}
      >
        SVG
      </button>
      <button
        type="button"
        aria-label="Download the values as CSV"
        onClick={() => downloadCsv(file, csv(values()))}
      >
        CSV
      </button>
    </span>
  );
}
