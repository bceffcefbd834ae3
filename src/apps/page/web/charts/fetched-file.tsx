import { useState } from 'preact/hooks';
import { errorText } from '../calls/use-request.ts';

/** A button that requests a file when clicked, and shows errors. */
export function FetchedFile({
  label,
  fetchFile,
}: {
  label: string;
  /** Requests the file and downloads it. */
  fetchFile: () => Promise<void>;
}) {
  const [said, setSaid] = useState('');
  async function download() {
    setSaid('Loading…');
    try {
      await fetchFile();
      setSaid('');
    } catch (error) {
      setSaid(errorText(error));
    }
  }
  return (
    <>
      <button type="button" onClick={download}>
        {label}
      </button>
      <span role="status">{said}</span>
    </>
  );
}
