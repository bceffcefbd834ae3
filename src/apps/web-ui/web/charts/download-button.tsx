import { useState } from 'preact/hooks';
import { errorText } from '../calls/use-request.ts';
import { downloadCsv, fileName } from './download.ts';

/** A button that requests a file when clicked, and shows errors. */
export function DownloadButton({
  label,
  fetchFile,
}: {
  label: string;
  /** Requests the file and downloads it. */
  fetchFile: () => Promise<void>;
}) {
  const [status, setStatus] = useState('');
  async function download() {
    setStatus('Loading…');
    try {
      await fetchFile();
      setStatus('');
    } catch (error) {
      setStatus(errorText(error));
    }
  }
  return (
    <>
      <button type="button" onClick={download}>
        {label}
      </button>
      <span role="status">{status}</span>
    </>
  );
}

/** A button that fetches CSV data and downloads it as a file. */
export function CsvButton({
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
  return <DownloadButton label={label} fetchFile={fetchFile} />;
}
