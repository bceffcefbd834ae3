/** The controls for the settings that can name a table: the latency and the node table. */
import { useState } from 'preact/hooks';
import { TABLE_FILE } from '../../../../../../simulator/model/time/latency-list.ts';
import type { RequestFile } from '../check.ts';
import { FileButton, Pills } from '../field.tsx';
import { splitList } from '../form.ts';
import { MAX_UPLOAD_BYTES } from '../use-contents.ts';

/** A button that uploads a table. A field then names the table by its file, as its flag does. */
export function TableButton({
  label,
  onRead,
}: {
  label: string;
  onRead: (table: RequestFile) => void;
}) {
  const [problem, setProblem] = useState('');
  async function read([file]: File[]) {
    const { name, size } = file;
    if (name.includes(',') || !TABLE_FILE.test(name))
      throw new Error(
        'Its name must have no comma, and end in .csv, .tsv, .txt, .md, .json, .yaml, .xlsx or .gz.',
      );
    if (size > MAX_UPLOAD_BYTES)
      throw new Error(`It is larger than ${MAX_UPLOAD_BYTES / 2 ** 20} MiB.`);
    onRead({ name, content: new Uint8Array(await file.arrayBuffer()) });
    setProblem('');
  }
  const report = (error: Error) => setProblem(`Cannot upload the file. ${error.message}`);
  return (
    <>
      <FileButton label={label} onFiles={(files) => read(files).catch(report)} />
      <p class="wrong" aria-live="polite">
        {problem}
      </p>
    </>
  );
}

/** Selects some of the built-in regions, by writing them into the text of the latency field. */
export function Regions({
  names,
  text,
  onInput,
}: {
  names: readonly string[];
  text: string;
  onInput: (text: string) => void;
}) {
  const options = names.map((name) => [name.toLowerCase().replaceAll(' ', '-'), name] as const);
  const all = options.map(([value]) => value);
  const [, listed] = /^regions:(.*)$/s.exec(text) ?? [];
  const chosen = text === 'regions' ? all : splitList(listed);
  function choose(next: string[]) {
    const some = all.filter((value) => next.includes(value));
    onInput(some.length === all.length ? 'regions' : some.length === 0 ? '' : `regions:${some}`);
  }
  return (
    <Pills
      legend="Or use measured latencies between regions"
      options={options}
      chosen={chosen}
      onChange={choose}
    />
  );
}
