import { useState } from 'preact/hooks';
import { download } from '../../charts/download.ts';
import { copyText } from '../../copy.ts';
import { Scroll } from '../../table.tsx';

/** Shows a command or file that is equivalent to the form, with buttons to copy and download it. */
export function Equivalent({
  title,
  text,
  file,
  note,
}: {
  title: string;
  text: string;
  /** The file name for the download. If omitted, the text can only be copied. */
  file?: string;
  note?: string;
}) {
  const [copyStatus, setCopyStatus] = useState('');
  return (
    <div class="equivalent">
      <p class="row">
        <b>{title}</b>
        <button type="button" onClick={() => copyText(text).then(setCopyStatus)}>
          Copy
        </button>
        {file !== undefined && (
          <button
            type="button"
            onClick={() => download(file, new Blob([text], { type: 'application/yaml' }))}
          >
            Download
          </button>
        )}
        <span role="status" class="quiet">
          {copyStatus}
        </span>
      </p>
      <Scroll label={title}>
        <pre>{text}</pre>
      </Scroll>
      {note !== undefined && <p class="quiet">{note}</p>}
    </div>
  );
}
