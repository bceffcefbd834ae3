import { downloadCsv, fileName } from './download.ts';
import { FetchedFile } from './fetched-file.tsx';

/** A button that requests a CSV text and downloads it. */
export function FetchedCsv({
  label,
  title,
  fetchText,
}: {
  label: string;
  /** The title that the file is named after. */
  title: string;
  /** Returns the CSV text. */
  fetchText: () => Promise<string>;
}) {
  const fetchFile = async () => downloadCsv(fileName(title), await fetchText());
  return <FetchedFile label={label} fetchFile={fetchFile} />;
}
