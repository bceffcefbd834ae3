import { download } from '../../charts/download.ts';
import { CopyButton } from '../../copy.tsx';
import { Scroll } from '../../table.tsx';
import './equivalent.css';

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
  return (
    <div class="equivalent">
      <p class="row">
        <b>{title}</b>
        {file !== undefined && (
          <button
            type="button"
            onClick={() => download(file, new Blob([text], { type: 'application/yaml' }))}
          >
            Download
          </button>
        )}
        <CopyButton text={text} />
      </p>
      <Scroll label={title}>
        <pre>{text}</pre>
      </Scroll>
      {note && <p class="quiet">{note}</p>}
    </div>
  );
}
